-- Grants the lock if it is free and no other waiter is ahead of the owner.
-- KEYS: the lock, the queue (a list), the waiters' deadlines (a sorted set, in
-- milliseconds of this server's clock), optionally the token counter and the note of raise_token.lua.
-- ARGV: owner, TTL, how long a waiter counts as alive after each attempt, both in
-- milliseconds. TryAcquire sends 0 for the latter, and its real value as a fourth argument.
-- Returns {1, token} if granted, or {0, PTTL of the lock}. If the lock is free but it is
-- another waiter's turn, it returns {0, time to that waiter's deadline}.
-- Returns {-2, 0} if the queue holds other data.
local lock, queue, deadlines, owner = KEYS[1], KEYS[2], KEYS[3], ARGV[1]
if redis.call("EXISTS", lock, queue) == 0 then
  -- The counter comes first, so that nothing is granted if it fails.
  local token = KEYS[4] and next_token(KEYS[4]) or 0
  redis.call("SET", lock, owner, "PX", ARGV[2])
  return {1, token}
end
-- A queue and its deadlines expire with the last waiter. Without deadlines, its waiters queue again.
local waiter_ttl, alive_for = tonumber(ARGV[3]), tonumber(ARGV[4] or ARGV[3])
local deadlines_ttl, queue_ttl = redis.call("PTTL", deadlines), redis.call("PTTL", queue)
if deadlines_ttl == -1 or deadlines_ttl == -2 and (queue_ttl == -1 or queue_ttl > alive_for + 1) then
  return {-2, 0}
end
local t = redis.call("TIME")
local now = t[1] * 1000 + math.floor(t[2] / 1000)

local holder = redis.call("GET", lock)
if holder == owner then -- a repeated request
  local counter = KEYS[4] and (redis.call("GET", KEYS[4]) or next_token(KEYS[4])) or "0"
  local note = KEYS[5] and redis.call("GET", KEYS[5]) or ""
  return {1, tonumber(string.match(note, "^" .. counter .. " (%d+)$") or counter)}
end
-- A later deadline than any waiter could have means that the clock was set back.
local latest = now + alive_for
if latest > now then
  for _, waiter in ipairs(redis.call("ZRANGEBYSCORE", deadlines, "(" .. latest, "+inf")) do
    redis.call("ZADD", deadlines, latest, waiter)
  end
end
-- The heartbeat comes before dead waiters are removed, so a late waiter keeps its
-- position if nobody has noticed.
if waiter_ttl > 0 then
  redis.call("ZADD", deadlines, "XX", now + waiter_ttl, owner)
end
local head = redis.call("LINDEX", queue, 0)
while head and tonumber(redis.call("ZSCORE", deadlines, head) or 0) < now do
  redis.call("LPOP", queue)
  redis.call("ZREM", deadlines, head)
  head = redis.call("LINDEX", queue, 0)
end

if not holder and (not head or head == owner) then
  local token = KEYS[4] and next_token(KEYS[4]) or 0
  redis.call("SET", lock, owner, "PX", ARGV[2])
  if head then
    redis.call("LPOP", queue)
    redis.call("ZREM", deadlines, owner)
  end
  return {1, token}
end

if waiter_ttl > 0 then
  if redis.call("ZADD", deadlines, now + waiter_ttl, owner) == 1 then
    redis.call("RPUSH", queue, owner)
  end
  -- The latest heartbeat has the latest deadline, after which both keys expire.
  redis.call("PEXPIRE", queue, waiter_ttl + 1)
  redis.call("PEXPIRE", deadlines, waiter_ttl + 1)
end
if holder then
  return {0, redis.call("PTTL", lock)}
end
return {0, (head and redis.call("ZSCORE", deadlines, head) or now) - now}
