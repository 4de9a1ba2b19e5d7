-- Grants one read hold or write hold.
-- KEYS: the write holds, the read holds; the waiting writers if they are preferred;
-- optionally the token counter and the note of raise_token.lua. The first three are sorted
-- sets, scored by expiry in milliseconds of this server's clock. The write holds also contain
-- the writer's token, as "token N" with the score 0.
-- ARGV: "read" or "write", the prefix of the owner's holds, hold, TTL in milliseconds; if
-- writers are preferred, how long a refused one counts as waiting, in milliseconds.
-- Returns {1, token} if granted (0 to a reader); {0, milliseconds until the last conflicting
-- hold expires}; {-1, 0} to a reader that asks to write; {-2, 0} if the key is not a lock.
local mode, prefix, hold, writer_ttl = ARGV[1], ARGV[2], ARGV[3], tonumber(ARGV[5] or -1)
local waiting, counter = writer_ttl >= 0 and KEYS[3], KEYS[writer_ttl >= 0 and 4 or 3]

-- foreign reports whether a key holds other data. A set of holds expires, and its last member is
-- a hold, LENGTH:OWNER:ID with a time as its score, or else a token.
local function foreign(set)
  local pttl = redis.call("PTTL", set)
  if pttl < 0 then
    return pttl == -1
  end
  local last = redis.call("ZRANGE", set, -1, -1, "WITHSCORES")
  if tonumber(last[2]) == 0 then
    return not string.find(last[1], "^token %d+$")
  end
  local YEAR_1973 = 1e11
  local length, rest = string.match(last[1], "^(%d+):(.*)")
  return not length or string.sub(rest, length + 1, length + 1) ~= ":" or tonumber(last[2]) < YEAR_1973
end

if foreign(KEYS[1]) or foreign(KEYS[2]) or waiting and foreign(waiting) then
  return {-2, 0}
end
local wanted = mode == "write" and KEYS[1] or KEYS[2]
local t = redis.call("TIME")
local now = t[1] * 1000 + math.floor(t[2] / 1000)

-- owns returns whether the owner has a hold in the set, the latest expiry among the
-- holds of other owners, and the member with the token.
local function owns(set)
  redis.call("ZREMRANGEBYSCORE", set, "(0", "(" .. now)
  local holds = redis.call("ZRANGE", set, 0, -1, "WITHSCORES")
  local own, expiry, kept = false, nil, nil
  for i = 1, #holds, 2 do
    if tonumber(holds[i + 1]) == 0 then
      kept = holds[i]
    elseif string.sub(holds[i], 1, #prefix) == prefix then
      own = true
    else
      expiry = tonumber(holds[i + 1])
    end
  end
  return own, expiry, kept
end

-- add inserts the hold into a set, which expires with its last entry.
local function add(set, ms)
  redis.call("ZADD", set, now + ms, hold)
  local last = redis.call("ZRANGE", set, -1, -1, "WITHSCORES")
  redis.call("PEXPIRE", set, last[2] - now + 1)
end

local writes, expiry, kept = owns(KEYS[1])
if mode == "write" and not expiry and not writes then
  local reads, last = owns(KEYS[2])
  if reads then
    return {-1, 0} -- an upgrade
  end
  expiry = last
elseif waiting and not expiry and not writes then
  -- A reader yields to the waiting writers, unless they wait for its owner.
  local _, last = owns(waiting)
  expiry = last and not owns(KEYS[2]) and last
end
if expiry then
  if writer_ttl > 0 then
    add(waiting, writer_ttl)
  end
  return {0, expiry - now}
end

-- The counter comes first, so that nothing is granted if it fails.
local token = 0
if mode == "write" and counter and writes then -- re-entry
  -- Older versions keep no token with the holds. Theirs is the counter, unless that was raised.
  local value, note = redis.call("GET", counter) or "0", redis.call("GET", KEYS[#KEYS]) or ""
  token = tonumber(string.match(kept or "", "%d+") or string.match(note, "^" .. value .. " (%d+)$") or value)
elseif mode == "write" and counter then
  token = next_token(counter)
end
add(wanted, ARGV[4])
if kept and not writes then
  redis.call("ZREM", KEYS[1], kept) -- its writer has expired or was freed
end
if token > 0 then
  redis.call("ZADD", KEYS[1], 0, string.format("token %d", token))
end
if writer_ttl > 0 then
  redis.call("ZREM", waiting, hold)
end
return {1, token}
