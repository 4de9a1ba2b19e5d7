-- Reads one key of any kind of lock. A script is always sent to the primary.
-- KEYS: the key; after a token counter, the note of raise_token.lua.
-- Returns {type, PTTL, time in milliseconds, content...}, all as text.
local key = KEYS[1]
local kind = redis.call("TYPE", key).ok
local content, now = {}, 0
if kind == "string" then
  content = {redis.call("GET", key), KEYS[2] and redis.call("GET", KEYS[2]) or nil}
elseif kind == "hash" then
  content = redis.call("HKEYS", key)
elseif kind == "list" then
  content = redis.call("LRANGE", key, 0, -1)
elseif kind == "zset" then
  local t = redis.call("TIME")
  content, now = redis.call("ZRANGE", key, 0, -1, "WITHSCORES"), t[1] * 1000 + math.floor(t[2] / 1000)
end
local answer = {kind, tostring(redis.call("PTTL", key)), tostring(now)}
for _, item in ipairs(content) do
  answer[#answer + 1] = item
end
return answer
