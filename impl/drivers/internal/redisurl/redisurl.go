// Package redisurl turns a Redis client and the parameters of a URL into a lock.Client.
package redisurl

import (
	"context"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/drivers/internal/handle"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock"
)

// Config reads the settings of a lock: ttl, renew, poll and timeout.
func Config(p *lock.Params) redislock.Config {
	return redislock.Config{
		TTL:            p.Duration("ttl", 0),
		NoRenew:        !p.Bool("renew", true),
		Poll:           p.Duration("poll", 0),
		RequestTimeout: p.Duration("timeout", 0),
	}
}

// Locker is a lock of package redislock.
type Locker interface {
	lock.Locker
	Ping(context.Context) error
}

// Open builds the lock that the parameters describe: those of Config, fencing and
// kind. The closers run when the client is closed, or at once if Open fails.
func Open(ctx context.Context, rdb redislock.Client, p *lock.Params, closers ...func() error) (lock.Client, error) {
	l, err := newLocker(rdb, p)
	if err != nil {
		_ = handle.CloseAll(closers) // the error above says what matters
		return nil, err
	}
	return Connect(ctx, l, closers...)
}

// Connect reaches the server of l once. It treats the closers as Open does.
func Connect(ctx context.Context, l Locker, closers ...func() error) (lock.Client, error) {
	c := handle.New(l, closers...)
	if err := l.Ping(ctx); err != nil {
		_ = c.Close() // the error above says what matters
		return nil, err
	}
	return c, nil
}

func newLocker(rdb redislock.Client, p *lock.Params) (Locker, error) {
	cfg := Config(p)
	cfg.Fencing = p.Bool("fencing", false)
	kind := p.String("kind", "mutex")
	if err := p.Err(); err != nil {
		return nil, err
	}
	switch kind {
	case "mutex":
		return redislock.New(rdb, cfg)
	case "fair":
		return redislock.NewFair(rdb, cfg)
	case "reentrant":
		return redislock.NewReentrant(rdb, cfg)
	}
	return nil, fmt.Errorf("%w: kind=%s is none of mutex, fair and reentrant", lock.ErrInvalid, kind)
}
