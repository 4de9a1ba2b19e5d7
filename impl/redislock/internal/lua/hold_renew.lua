-- Resets the TTL of one hold, if it exists, but never shortens it.
-- KEYS: the holds, a sorted set scored by expiry in milliseconds of this server's clock.
-- ARGV: hold, TTL in milliseconds, optionally the margin of semaphore_acquire.lua.
-- Returns 1, or 0 if there is no such hold.
if not redis.call("ZSCORE", KEYS[1], ARGV[1]) then -- checked first: foreign data must not be trimmed
  return 0
end
local t = redis.call("TIME")
local now = t[1] * 1000 + math.floor(t[2] / 1000)
redis.call("ZREMRANGEBYSCORE", KEYS[1], "(0", "(" .. now) -- a writer's token has the score 0
local expiry = redis.call("ZSCORE", KEYS[1], ARGV[1])
if not expiry then
  return 0
end
redis.call("ZADD", KEYS[1], math.max(tonumber(expiry), now + ARGV[2]), ARGV[1])
-- The set lasts as long as the last of its holds.
local last = redis.call("ZRANGE", KEYS[1], -1, -1, "WITHSCORES")
redis.call("PEXPIRE", KEYS[1], last[2] - now + (ARGV[3] or 1))
return 1
