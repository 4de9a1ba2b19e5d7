-- Grants a permit if one is free.
-- KEYS: the permits in use, a sorted set scored by expiry in milliseconds of this server's clock.
-- ARGV: owner, TTL in milliseconds, number of permits, optionally the margin in milliseconds.
-- Returns {1, 0} if granted, {0, milliseconds until the first permit expires} if none is free,
-- {-2, 0} if the key is not a lock.
local t = redis.call("TIME")
local now = t[1] * 1000 + math.floor(t[2] / 1000)
local margin = tonumber(ARGV[4] or 1)

-- is_permits reports whether the set is one of permits: it expires, and its scores are times.
-- Timestamps of other data look the same, so a caller with a default owner wants one more sign: an
-- owner of that form, a set that outlasts its last member by the margin, or one that ends about then
-- and has no expired member to lose.
local function is_permits(pttl)
  local first = redis.call("ZRANGE", KEYS[1], 0, 0, "WITHSCORES")
  local last = redis.call("ZRANGE", KEYS[1], -1, -1, "WITHSCORES")
  local earliest, latest = tonumber(first[2]), tonumber(last[2])
  local YEAR_1973, YEAR_2603 = 1e11, 2e13
  local DEFAULT_OWNER = "^" .. string.rep("[A-Z2-7]", 26) .. "$"
  if pttl == -1 or earliest < YEAR_1973 or latest > YEAR_2603 then
    return false
  end
  if string.find(first[1], DEFAULT_OWNER) or not string.find(ARGV[1], DEFAULT_OWNER) then
    return true
  end
  local SAME_INSTANT = 100 -- milliseconds; TIME and PTTL do not read the clock together
  local outlasts = now + pttl - latest
  return string.find(last[1], DEFAULT_OWNER) or math.abs(outlasts - margin) <= SAME_INSTANT
    or earliest >= now and math.abs(outlasts) <= tonumber(ARGV[2])
end

local pttl = redis.call("PTTL", KEYS[1])
if pttl ~= -2 and not is_permits(pttl) then
  return {-2, 0}
end
redis.call("ZREMRANGEBYSCORE", KEYS[1], "-inf", "(" .. now)
if not redis.call("ZSCORE", KEYS[1], ARGV[1]) and redis.call("ZCARD", KEYS[1]) >= tonumber(ARGV[3]) then
  local first = redis.call("ZRANGE", KEYS[1], 0, 0, "WITHSCORES")
  return {0, first[2] - now}
end
redis.call("ZADD", KEYS[1], now + ARGV[2], ARGV[1])
-- The set lasts as long as the last of its permits.
local last = redis.call("ZRANGE", KEYS[1], -1, -1, "WITHSCORES")
redis.call("PEXPIRE", KEYS[1], last[2] - now + margin)
return {1, 0}
