-- Puts a waiter into the line unless the lock is free, and says how long to wait.
-- KEYS: the keys of the lock; then the line, a sorted set, unless the role is "look".
-- ARGV: owner; role; number of permits; longest wait in milliseconds; channel.
-- Roles: "last" joins at the end; "first" was called in vain and returns to the front;
-- "deputy" also tells the others that the lock is taken; "again" has heard nothing;
-- "check" has heard nothing from the deputy; "look" stays outside.
-- Answers the PTTL of the lock, or -3 if "again" has missed its call.
local owner, role, permits = ARGV[1], ARGV[2], tonumber(ARGV[3])
local line = role ~= "look" and KEYS[#KEYS]

-- A shared lock is a sorted set of holds by their ends. It has room once all but
-- permits - 1 of them have ended.
local function pttl(key)
  if permits == 0 then
    return redis.call("PTTL", key)
  end
  local t = redis.call("TIME")
  local now = t[1] * 1000 + math.floor(t[2] / 1000)
  local ends = tonumber(redis.call("ZREVRANGE", key, permits - 1, permits - 1, "WITHSCORES")[2] or 0)
  return ends >= now and ends - now or -2
end

local left = -2
for i = 1, line and #KEYS - 1 or #KEYS do
  left = math.max(left, pttl(KEYS[i]))
end
if left == -2 and role == "check" and (redis.call("ZRANK", line, owner) or 0) > 0 then
  -- Neither the called waiter nor its deputy came. The empty name tells wake.lua.
  redis.call("ZADD", line, 0, "")
end
if left == -2 or not line then
  return left
end

local edge, step = -1, 1
if role == "first" or role == "again" then
  edge, step = 0, -1
end
local place = tonumber(redis.call("ZRANGE", line, edge, edge, "WITHSCORES")[2] or 0) + step
local added = redis.call("ZADD", line, "NX", place, owner)
-- The line outlasts the longest wait by a second.
local keep = math.min(left >= 0 and left or math.huge, tonumber(ARGV[4])) + 1000
if redis.call("PTTL", line) < keep then
  redis.call("PEXPIRE", line, keep)
end
if role == "deputy" then
  redis.pcall("PUBLISH", ARGV[5], "taken " .. left)
end
return role == "again" and added == 1 and -3 or left
