-- Ends one hold; with the last one it deletes the lock and wakes the next waiter.
-- KEYS: the lock, optionally its queue. ARGV: owner, hold, channel. Returns 1, or 0 if there is no such hold.
local lock, owner = KEYS[1], ARGV[1]
if redis.call("HDEL", lock, owner .. ":" .. ARGV[2]) == 0 then
  return 0
end
if redis.call("HINCRBY", lock, owner, -1) ~= 0 then
  return 1
end
redis.call("DEL", lock)
local channel, queue = ARGV[3], KEYS[2] -- for wake.lua, which follows
