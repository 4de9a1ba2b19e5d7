-- The scripts that grant with a token begin with this one. A last argument "clock" is meant for it.
-- next_token increments a counter, which has no TTL. With "clock" it also raises the counter to the
-- server's time in microseconds, so that tokens keep growing after the counter is lost or set back.
local from_clock = ARGV[#ARGV] == "clock" and table.remove(ARGV)
local function next_token(counter)
  local t = from_clock and redis.call("TIME")
  local token = redis.call("INCR", counter)
  local floor = t and t[1] .. string.format("%06d", t[2]) -- as text, since Lua would round it
  if floor and token < tonumber(floor) then
    redis.call("SET", counter, floor)
    return tonumber(floor)
  end
  return token
end
