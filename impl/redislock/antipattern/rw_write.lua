-- WRONG: grants a write hold once no other owner has a hold, even if the owner still reads.
-- KEYS: the write holds, the read holds, as in rw_acquire.lua.
-- ARGV: the prefix of the owner's holds, hold, TTL in milliseconds.
-- Returns {1, 0} if granted, or {0, milliseconds until the last conflicting hold expires}.
local prefix, hold = ARGV[1], ARGV[2]
local t = redis.call("TIME")
local now = t[1] * 1000 + math.floor(t[2] / 1000)

local expiry = nil
for _, set in ipairs(KEYS) do
  redis.call("ZREMRANGEBYSCORE", set, "-inf", "(" .. now)
  local holds = redis.call("ZRANGE", set, 0, -1, "WITHSCORES")
  for i = 1, #holds, 2 do
    if string.sub(holds[i], 1, #prefix) ~= prefix then
      expiry = math.max(expiry or 0, tonumber(holds[i + 1]))
    end
  end
end
if expiry then
  return {0, expiry - now}
end

redis.call("ZADD", KEYS[1], now + ARGV[3], hold)
local last = redis.call("ZRANGE", KEYS[1], -1, -1, "WITHSCORES")
redis.call("PEXPIRE", KEYS[1], last[2] - now + 1)
return {1, 0}
