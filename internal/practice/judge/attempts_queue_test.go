package judge

import (
	"context"
	"slices"
)

// The scripts of exercise 12. serveQueue falls through if the client is not queued and no waiter is alive.
const (
	joinQueue  = ` redis.call("RPUSH", queue, me) `
	leaveQueue = ` redis.call("LREM", queue, 0, me) `
	serveQueue = `
		redis.call("SET", "alive:" .. me, 1, "PX", ttl)
		redis.call("EXPIRE", queue, 600)
		for _, waiter in ipairs(redis.call("LRANGE", queue, 0, -1)) do
			if waiter == me then return redis.call("SET", key, me, "NX", "PX", ttl) and 1 or 0 end
			if redis.call("EXISTS", "alive:" .. waiter) == 1 then return 0 end
		end `
)

func joinOnce(ctx context.Context, m *mutex) (bool, error) {
	if m.queued {
		return true, nil
	}
	err := m.Redis.RPush(ctx, "queue:"+m.name, m.owner).Err()
	m.queued = err == nil
	return m.queued, err
}

func rejoinEvery(tries int) leaseFunc {
	return take(both(joinOnce, func(ctx context.Context, m *mutex) (bool, error) {
		m.tries++
		m.queued = m.tries%tries != 0
		return eval(ctx, m, serveQueue).Bool()
	}))
}

var attempts12 = []attempt{{
	// Wrong: Redis can forget the queue without any error.
	name: "rejoin after an error", fails: `goes on waiting`,
	try: take(both(joinOnce, func(ctx context.Context, m *mutex) (bool, error) {
		ok, err := eval(ctx, m, serveQueue).Bool()
		m.queued = err == nil
		return ok, err
	})),
}, {
	// Wrong: each try gives up the client's turn.
	name: "leave and rejoin", fails: `B has waited longer`,
	try: take(lua(leaveQueue + joinQueue + serveQueue)),
}, {
	// Wrong: newcomers overtake a forgotten waiter for as long as they keep coming.
	name: "take it if nobody waits", fails: `overtakes`,
	try: take(both(joinOnce, lua(serveQueue+`return redis.call("SET", key, me, "NX", "PX", ttl) and 1 or 0`))),
}, {
	// Wrong: until its thirtieth try, a forgotten waiter is overtaken.
	name: "rejoin every 30 tries", fails: `overtakes`,
	try: rejoinEvery(30),
}, {
	// Wrong: Redis may still remember an earlier waiter.
	name: "rejoin at the front", fails: `forgets only C`,
	try: take(both(joinOnce,
		lua(`if not redis.call("LPOS", queue, me) then redis.call("LPUSH", queue, me) end`+serveQueue))),
}, {
	// Right: only the first entry counts, and Unlock removes all.
	name: "join at every try",
	try:  take(lua(joinQueue + serveQueue)),
}, {
	// Right: only this client adds its id, so the check need not be atomic.
	name: "look in Go",
	try: take(both(func(ctx context.Context, m *mutex) (bool, error) {
		waiters, err := m.Redis.LRange(ctx, "queue:"+m.name, 0, -1).Result()
		m.queued = slices.Contains(waiters, m.owner)
		return true, err
	}, both(joinOnce, lua(serveQueue)))),
}, {
	// Wrong: another client may have started a new queue.
	name: "rejoin an empty queue", fails: `overtakes`, sample: true,
	try: take(both(joinOnce, lua(`if redis.call("EXISTS", queue) == 0 then`+joinQueue+`end`+serveQueue))),
}}
