-- Removes the owner from the queue, and wakes all other waiters. It serves while the slot
-- moves and fair_release.lua cannot run; without the deadlines, any waiter may be dead.
-- KEYS: the queue. ARGV: owner, channel, to which ":" and an owner are added. Returns 0.
for _, waiter in ipairs(redis.call("LRANGE", KEYS[1], 0, -1)) do
  if waiter ~= ARGV[1] then
    redis.pcall("PUBLISH", ARGV[2] .. ":" .. waiter, "released")
  end
end
redis.call("LREM", KEYS[1], 1, ARGV[1])
return 0
