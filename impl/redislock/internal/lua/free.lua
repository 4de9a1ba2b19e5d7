-- Takes any kind of lock away from one holder, and wakes all waiters.
-- KEYS: the lock. ARGV: the holder's value, field or member; channel.
-- Returns 1, or 0 if that holder is gone.
local key, id = KEYS[1], ARGV[1]
local kind, freed = redis.call("TYPE", key).ok, 0
if kind == "zset" then
  freed = redis.call("ZREM", key, id)
elseif kind == "string" and redis.call("GET", key) == id or kind == "hash" and redis.call("HEXISTS", key, id) == 1 then
  freed = redis.call("DEL", key)
end
if freed == 1 then
  redis.pcall("PUBLISH", ARGV[2], "released")
end
return freed
