-- Raises a token counter to a floor, and never lowers it.
-- KEYS: the lock, by which a Ring chooses the server; its token counter. ARGV: the floor.
-- Returns the counter. INCRBY fails if the key holds anything else.
local last = redis.call("INCRBY", KEYS[2], 0)
if last >= tonumber(ARGV[1]) then
  return last
end
redis.call("SET", KEYS[2], ARGV[1])
return tonumber(ARGV[1])
