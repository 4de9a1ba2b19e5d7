-- Creates a latch unless there is one.
-- KEYS: the latch, a hash: "count", and one field for the id of each count-down.
-- ARGV: the count, TTL in milliseconds. Returns 1, 0 if there is one,
-- or -2 if the key is not a latch.
local pttl = redis.call("PTTL", KEYS[1])
if pttl ~= -2 then
  return pttl >= 0 and redis.call("HGET", KEYS[1], "count") and 0 or -2
end
redis.call("HSETNX", KEYS[1], "count", ARGV[1])
redis.call("PEXPIRE", KEYS[1], ARGV[2])
return 1
