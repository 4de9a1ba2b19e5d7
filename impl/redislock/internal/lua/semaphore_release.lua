-- Takes a permit back and wakes the next waiter.
-- KEYS: the permits that are out, optionally the line. ARGV: owner, channel. Answers 1, or 0 if the owner has none.
local t = redis.call("TIME")
local now = t[1] * 1000 + math.floor(t[2] / 1000)
redis.call("ZREMRANGEBYSCORE", KEYS[1], "-inf", "(" .. now)
if redis.call("ZREM", KEYS[1], ARGV[1]) == 0 then
  return 0
end
local owner, channel, line = ARGV[1], ARGV[2], KEYS[2] -- for wake.lua, which follows
