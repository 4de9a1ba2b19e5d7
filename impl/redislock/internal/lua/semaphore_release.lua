-- Frees a permit and wakes the next waiter.
-- KEYS: the permits in use, optionally the queue. ARGV: owner, channel, optionally the margin of
-- semaphore_acquire.lua. Returns 1, or 0 if the owner has none.
if not redis.call("ZSCORE", KEYS[1], ARGV[1]) then -- checked first: foreign data must not be trimmed
  return 0
end
local t = redis.call("TIME")
local now = t[1] * 1000 + math.floor(t[2] / 1000)
redis.call("ZREMRANGEBYSCORE", KEYS[1], "-inf", "(" .. now)
if redis.call("ZREM", KEYS[1], ARGV[1]) == 0 then
  return 0
end
-- The set lasts as long as the last of its permits. While the slot moves, reading a set that has
-- just become empty is an error.
local last = (redis.pcall("ZRANGE", KEYS[1], -1, -1, "WITHSCORES") or {})[2]
if last then
  redis.pcall("PEXPIRE", KEYS[1], last - now + (ARGV[3] or 1))
end
-- A waiter that got its permit out of turn is still in the queue. It must not use up this wakeup.
while KEYS[2] do
  local first = (redis.pcall("ZRANGE", KEYS[2], 0, 0) or {})[1]
  local served = first and (first == ARGV[1] or type(redis.pcall("ZSCORE", KEYS[1], first)) == "string")
  if not served or redis.pcall("ZREM", KEYS[2], first) ~= 1 then
    break
  end
end
local owner, channel, queue = ARGV[1], ARGV[2], KEYS[2] -- for wake.lua, which follows
