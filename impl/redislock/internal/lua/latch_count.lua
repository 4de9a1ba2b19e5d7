-- Decrements the latch, and wakes the waiters at zero. An open latch gets a full TTL, so
-- that late waiters see it open.
-- KEYS: the latch. ARGV: an id that makes the request idempotent; channel; TTL in milliseconds.
-- Returns the remaining count, or -1 if there is no latch.
if redis.call("PTTL", KEYS[1]) == -1 then -- a latch always expires
  return -1
end
local count = tonumber(redis.call("HGET", KEYS[1], "count") or -1)
if count <= 0 or redis.call("HSETNX", KEYS[1], "done:" .. ARGV[1], 1) == 0 then
  return count
end
count = redis.call("HINCRBY", KEYS[1], "count", -1)
if count == 0 then
  redis.call("PEXPIRE", KEYS[1], ARGV[3])
  redis.pcall("PUBLISH", ARGV[2], "open")
end
return count
