-- Deletes the lock if it belongs to the owner, and wakes the next waiter.
-- KEYS: the lock, optionally its queue. ARGV: owner, channel. Returns 1, or 0 if it is not the owner's.
if redis.call("GET", KEYS[1]) ~= ARGV[1] then
  return 0
end
redis.call("DEL", KEYS[1])
local owner, channel, queue = ARGV[1], ARGV[2], KEYS[2] -- for wake.lua, which follows
