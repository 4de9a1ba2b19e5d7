-- Takes a waiter out of the line. If a release has called it, the next one is called.
-- KEYS: the line. ARGV: owner, channel. Answers 1 if it has called somebody.
if redis.call("ZREM", KEYS[1], ARGV[1]) == 1 or redis.call("EXISTS", KEYS[1]) == 0 then
  return 0
end
local owner, channel, line = ARGV[1], ARGV[2], KEYS[1] -- for wake.lua, which follows
