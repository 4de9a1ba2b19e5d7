-- Raises a token counter to a floor, and never lowers it.
-- KEYS: the lock, by which a Ring chooses the server; its token counter; the note. ARGV: the floor.
-- The note is "FLOOR TOKEN": as long as the counter is FLOOR, the holder's token is TOKEN.
-- Returns the counter. INCRBY fails if the key holds anything else.
local last = redis.call("INCRBY", KEYS[2], 0)
if last >= tonumber(ARGV[1]) then
  return last
end
if redis.call("EXISTS", KEYS[1]) == 1 then
  local counter, note = redis.call("GET", KEYS[2]), redis.call("GET", KEYS[3]) or ""
  redis.call("SET", KEYS[3], ARGV[1] .. " " .. (string.match(note, "^" .. counter .. " (%d+)$") or counter))
else
  redis.call("DEL", KEYS[3])
end
redis.call("SET", KEYS[2], ARGV[1])
return tonumber(ARGV[1])
