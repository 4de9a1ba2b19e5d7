-- Grants a permit if one is free.
-- KEYS: the permits in use, a sorted set scored by expiry in milliseconds of this server's clock.
-- ARGV: owner, TTL in milliseconds, number of permits.
-- Returns {1, 0} if granted, {0, milliseconds until the first permit expires} if none is free,
-- {-2, 0} if the key is not a lock.
if redis.call("PTTL", KEYS[1]) == -1 then -- a set of permits always expires
  return {-2, 0}
end
local t = redis.call("TIME")
local now = t[1] * 1000 + math.floor(t[2] / 1000)
redis.call("ZREMRANGEBYSCORE", KEYS[1], "-inf", "(" .. now)
if not redis.call("ZSCORE", KEYS[1], ARGV[1]) and redis.call("ZCARD", KEYS[1]) >= tonumber(ARGV[3]) then
  local first = redis.call("ZRANGE", KEYS[1], 0, 0, "WITHSCORES")
  return {0, first[2] - now}
end
redis.call("ZADD", KEYS[1], now + ARGV[2], ARGV[1])
-- The set lasts as long as the last of its permits.
local last = redis.call("ZRANGE", KEYS[1], -1, -1, "WITHSCORES")
redis.call("PEXPIRE", KEYS[1], last[2] - now + 1)
return {1, 0}
