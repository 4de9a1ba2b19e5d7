-- Removes one hold. The last in its set wakes all readers and the next writer.
-- KEYS: the read holds or the write holds, optionally the queue. ARGV: hold, channel. Returns 1, or 0 if there is no such hold.
if not redis.call("ZSCORE", KEYS[1], ARGV[1]) then -- checked first: foreign data must not be trimmed
  return 0
end
local t = redis.call("TIME")
local now = t[1] * 1000 + math.floor(t[2] / 1000)
redis.call("ZREMRANGEBYSCORE", KEYS[1], "(0", "(" .. now) -- a writer's token has the score 0
-- This comes first: while the slot moves, reading a set that has just become empty is an error.
local second_last = redis.call("ZRANGE", KEYS[1], -2, -2, "WITHSCORES")
if redis.call("ZREM", KEYS[1], ARGV[1]) == 0 then
  return 0
end
if second_last[1] then
  if tonumber(second_last[2]) > 0 then
    return 1 -- another hold remains
  end
  redis.call("ZREM", KEYS[1], second_last[1]) -- the token
end
local length, rest = string.match(ARGV[1], "^(%d+):(.*)") -- a hold is LENGTH:OWNER:ID
local owner, channel, queue = string.sub(rest, 1, tonumber(length)), ARGV[2], KEYS[2] -- for wake.lua, which follows
