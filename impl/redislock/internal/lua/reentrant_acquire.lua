-- Grants the lock if it is free or already the owner's, and counts the hold.
-- KEYS: the lock, optionally its token counter and the note of raise_token.lua. The lock is a
-- hash: the owner has the number of its holds, and each hold has a field "owner:hold" of its
-- own, so that a retried request is not counted twice. Its value is "token N", or else 1.
-- ARGV: owner, hold, TTL in milliseconds.
-- Returns {1, token} if granted, {0, PTTL of the lock} if held, {-2, 0} if the key is not a lock.
local lock, owner, hold = KEYS[1], ARGV[1], ARGV[1] .. ":" .. ARGV[2]
local free = redis.call("EXISTS", lock) == 0
if not free and redis.call("HEXISTS", lock, owner) == 0 then
  return {0, redis.call("PTTL", lock)}
end
if not free then
  -- A lock expires, and has only the owner's field and at least one hold.
  local fields = redis.call("HKEYS", lock)
  local foreign = #fields < 2 or redis.call("PTTL", lock) == -1
  for _, field in ipairs(fields) do
    foreign = foreign or field ~= owner and string.sub(field, 1, #owner + 1) ~= owner .. ":"
  end
  if foreign then
    return {-2, 0}
  end
end
local token = 0
if KEYS[2] and free then
  token = next_token(KEYS[2]) -- first, so that nothing is granted if it fails
elseif KEYS[2] then
  -- Older versions write holds without a token. Theirs is the counter, unless that was raised.
  local counter, note = redis.call("GET", KEYS[2]) or "0", redis.call("GET", KEYS[3]) or ""
  local holds = table.concat(redis.call("HVALS", lock), " ")
  token = tonumber(string.match(holds, "token (%d+)") or string.match(note, "^" .. counter .. " (%d+)$") or counter)
end
if redis.call("HSETNX", lock, hold, KEYS[2] and string.format("token %d", token) or 1) == 1 then
  redis.call("HINCRBY", lock, owner, 1)
end
-- Re-entry never shortens the TTL.
if redis.call("PTTL", lock) < tonumber(ARGV[3]) then
  redis.call("PEXPIRE", lock, ARGV[3])
end
return {1, token}
