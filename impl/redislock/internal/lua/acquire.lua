-- Grants the lock if it is free, with a token from next_token.lua.
-- KEYS: the lock, its token counter. ARGV: owner, TTL in milliseconds.
-- Returns {1, token} if granted, or {0, PTTL of the lock}.
if redis.call("EXISTS", KEYS[1]) == 1 then
  return {0, redis.call("PTTL", KEYS[1])}
end
-- The counter comes first, so that nothing is granted if it fails.
local token = next_token(KEYS[2])
redis.call("SET", KEYS[1], ARGV[1], "NX", "PX", ARGV[2])
return {1, token}
