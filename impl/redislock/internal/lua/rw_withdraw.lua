-- Removes a writer that has stopped waiting. The last one wakes the waiting readers.
-- KEYS: the waiting writers. ARGV: hold, channel. Returns 0.
if redis.call("ZREM", KEYS[1], ARGV[1]) == 1 then
  local t = redis.call("TIME")
  -- While the slot moves, reading a set that has just become empty is an error.
  local others = redis.pcall("ZCOUNT", KEYS[1], t[1] * 1000 + math.floor(t[2] / 1000), "+inf")
  if others == 0 or type(others) ~= "number" then
    redis.pcall("PUBLISH", ARGV[2], "released")
  end
end
return 0
