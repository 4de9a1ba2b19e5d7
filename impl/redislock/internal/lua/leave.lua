-- Removes a waiter from the queue. If it is missing, it was its turn, and the next waiter is woken.
-- KEYS: the queue. ARGV: owner, channel. Returns 1 if it has woken a waiter.
if redis.call("ZREM", KEYS[1], ARGV[1]) == 1 or redis.call("EXISTS", KEYS[1]) == 0 then
  return 0
end
local owner, channel, queue = ARGV[1], ARGV[2], KEYS[1] -- for wake.lua, which follows
