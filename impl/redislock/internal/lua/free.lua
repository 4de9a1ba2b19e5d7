-- Takes any kind of lock away from one holder, and wakes all waiters.
-- KEYS: the lock. ARGV: the holder's value, field or member; channel; the margin of semaphore_acquire.lua.
-- Returns 1, or 0 if that holder is gone.
local key, id = KEYS[1], ARGV[1]
local kind, freed = redis.call("TYPE", key).ok, 0
if kind == "zset" then
  local t, pttl, expiry = redis.call("TIME"), redis.call("PTTL", key), redis.call("ZSCORE", key, id)
  local now, margin = t[1] * 1000 + math.floor(t[2] / 1000), tonumber(ARGV[3])
  freed = redis.call("ZREM", key, id)
  -- A semaphore's set outlasts its last permit by the margin. If that was this permit, the next takes its place.
  local SAME_INSTANT = 100 -- as in semaphore_acquire.lua
  local last = (redis.pcall("ZRANGE", key, -1, -1, "WITHSCORES") or {})[2]
  if expiry and last and pttl > 0 and math.abs(now + pttl - expiry - margin) <= SAME_INSTANT then
    redis.pcall("PEXPIRE", key, last - now + margin)
  end
elseif kind == "string" and redis.call("GET", key) == id or kind == "hash" and redis.call("HEXISTS", key, id) == 1 then
  freed = redis.call("DEL", key)
end
if freed == 1 then
  redis.pcall("PUBLISH", ARGV[2], "released")
end
return freed
