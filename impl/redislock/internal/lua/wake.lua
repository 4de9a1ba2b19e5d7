-- The end of every script that frees a lock: tells the waiters whose turn it is.
-- The script has set owner, channel and line, which may be nil. The lock is free
-- already, so a missing right must not become an error: hence pcall.
local message = "released" -- wakes all waiters
if line and redis.pcall("EXISTS", line) == 1 then
  if redis.pcall("ZREM", line, "") == 1 then
    -- wait.lua has marked the line as full of dead waiters. The living line up again.
    redis.pcall("DEL", line)
  else
    redis.pcall("ZREM", line, owner)
    local first = redis.pcall("ZRANGE", line, 0, 1)
    if first and first[1] then
      redis.pcall("ZREM", line, first[1])
      message = "next " .. table.concat(first, " then ")
    end
  end
end
redis.pcall("PUBLISH", channel, message)
return 1
