package engine

import (
	"context"
	"errors"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/redislock/internal/lua"
)

// Mutex is the [Protocol] of redislock.Mutex: one key, whose value is the owner and whose
// TTL is the lease. The antipatterns embed it and override one method.
type Mutex struct {
	Conn    Conn
	Fencing bool
}

// Grant sets the key if it is absent, with owner and TTL in one command.
func (p Mutex) Grant(ctx context.Context, s Spec) (Outcome, error) {
	if p.Fencing {
		return p.Conn.RunGrant(ctx, s, lua.Acquire, true, []string{s.Key}, s.Owner, s.Millis())
	}
	err := p.Conn.Do(ctx, s, "SET", s.Key, s.Owner, "NX", "PX", s.Millis()).Err()
	if errors.Is(err, redis.Nil) {
		return Outcome{}, nil
	}
	return Outcome{Granted: err == nil}, err
}

// Renew resets the TTL if the key still contains the owner.
func (p Mutex) Renew(ctx context.Context, s Spec) (bool, error) {
	return p.Conn.Run(ctx, s, lua.Renew, []string{s.Key}, s.Owner, s.Millis()).Bool()
}

// Release deletes the key if it still contains the owner.
func (p Mutex) Release(ctx context.Context, s Spec) (bool, error) {
	return p.Conn.RunRelease(ctx, s, lua.Release, s.Key, s.Owner, s.Channel) // DEL if still ours, and wake a waiter
}

// RetryAfter returns the rest of the holder's lease. Unlike acquire.lua, SET does not report it.
func (p Mutex) RetryAfter(ctx context.Context, s Spec, refused Outcome) (time.Duration, error) {
	if p.Fencing {
		return UntilExpired(refused.PTTL), nil
	}
	pttl, err := p.Conn.Do(ctx, s, "PTTL", s.Key).Int64()
	return UntilExpired(pttl), err
}
