-- Removes one hold. The last in its set wakes all readers and the next writer.
-- KEYS: the read holds or the write holds, optionally the queue. ARGV: hold, channel. Returns 1, or 0 if there is no such hold.
if not redis.call("ZSCORE", KEYS[1], ARGV[1]) then -- checked first: foreign data must not be trimmed
  return 0
end
local t = redis.call("TIME")
local now = t[1] * 1000 + math.floor(t[2] / 1000)
redis.call("ZREMRANGEBYSCORE", KEYS[1], "-inf", "(" .. now)
if redis.call("ZREM", KEYS[1], ARGV[1]) == 0 then
  return 0
end
if redis.call("EXISTS", KEYS[1]) == 1 then
  return 1
end
local length, rest = string.match(ARGV[1], "^(%d+):(.*)") -- a hold is LENGTH:OWNER:ID
local owner, channel, queue = string.sub(rest, 1, tonumber(length)), ARGV[2], KEYS[2] -- for wake.lua, which follows
