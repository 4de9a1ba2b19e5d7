-- Grants one hold to read or to write.
-- KEYS: the holds to write, the holds to read; the waiting writers if they are
-- preferred; optionally the token counter. The first three are sorted sets by the
-- end of each entry in milliseconds of this server's clock. A hold begins with the
-- name of its owner, in a form such that no name is the beginning of another.
-- ARGV: "read" or "write", the beginning of the owner's holds, hold, TTL in ms; if
-- writers are preferred, how long a refused one counts as waiting, in ms.
-- Answers {1, token} when granted (0 to a reader); when not, {0, milliseconds to
-- the end of the last hold in the way}; {-1, 0} to an owner that reads and
-- would have to wait for itself to write; {-2, 0} if the key is no lock.
local mode, mine, hold, patience = ARGV[1], ARGV[2], ARGV[3], tonumber(ARGV[5] or -1)
local waiting, counter = patience >= 0 and KEYS[3], KEYS[patience >= 0 and 4 or 3]
if redis.call("PTTL", KEYS[1]) == -1 or redis.call("PTTL", KEYS[2]) == -1 then -- a set of holds always expires
  return {-2, 0}
end
local wanted = mode == "write" and KEYS[1] or KEYS[2]
local t = redis.call("TIME")
local now = t[1] * 1000 + math.floor(t[2] / 1000)

-- owns tells whether the owner has a hold in the set, and when the last hold of
-- somebody else ends.
local function owns(set)
  redis.call("ZREMRANGEBYSCORE", set, "-inf", "(" .. now)
  local holds = redis.call("ZRANGE", set, 0, -1, "WITHSCORES")
  local own, ends = false, nil
  for i = 1, #holds, 2 do
    if string.sub(holds[i], 1, #mine) == mine then
      own = true
    else
      ends = tonumber(holds[i + 1])
    end
  end
  return own, ends
end

-- add enters the hold into a set, which lasts as long as its last entry.
local function add(set, ms)
  redis.call("ZADD", set, now + ms, hold)
  local last = redis.call("ZRANGE", set, -1, -1, "WITHSCORES")
  redis.call("PEXPIRE", set, last[2] - now + 1)
end

local writes, ends = owns(KEYS[1])
if mode == "write" and not ends and not writes then
  local reads, last = owns(KEYS[2])
  if reads then
    return {-1, 0}
  end
  ends = last
elseif waiting and not ends and not writes then
  -- A reader goes behind the waiting writers, unless they wait for its owner.
  local _, last = owns(waiting)
  ends = last and not owns(KEYS[2]) and last
end
if ends then
  if patience > 0 then
    add(waiting, patience)
  end
  return {0, ends - now}
end

-- The counter comes first: should it fail, nothing has been granted yet.
local token = 0
if mode == "write" and counter then
  token = tonumber(redis.call(writes and "GET" or "INCR", counter) or 0)
end
add(wanted, ARGV[4])
if patience > 0 then
  redis.call("ZREM", waiting, hold)
end
return {1, token}
