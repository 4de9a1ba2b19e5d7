-- Removes a writer that has stopped waiting. The last one wakes the waiting readers.
-- KEYS: the waiting writers. ARGV: hold, channel. Returns 0.
if redis.call("ZREM", KEYS[1], ARGV[1]) == 1 then
  local t = redis.call("TIME")
  if redis.call("ZCOUNT", KEYS[1], t[1] * 1000 + math.floor(t[2] / 1000), "+inf") == 0 then
    redis.pcall("PUBLISH", ARGV[2], "released")
  end
end
return 0
