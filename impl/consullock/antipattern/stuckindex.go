package antipattern

import (
	"context"

	"github.com/hashicorp/consul/api"

	"github.com/lockstep-sim/lockstep/impl/consullock"
	"github.com/lockstep-sim/lockstep/impl/consullock/internal/engine"
)

// StuckIndex is WRONG: its waiters keep the largest index that they have seen, and ignore
// any answer without a larger one. But indexes go backwards, for example after a restore.
// The waiter then misses every release until the new indexes catch up. Instead: start again
// at index 0 when the index goes backwards.
//
// It implements lock.Locker.
type StuckIndex struct{ locker }

// NewStuckIndex takes the arguments of consullock.New.
func NewStuckIndex(client *api.Client, cfg consullock.Config) (*StuckIndex, error) {
	l, err := newLocker(engine.API{Client: client}, cfg, func(key string) engine.Target {
		return stuckIndex{engine.OneKey(key)}
	})
	if err != nil {
		return nil, err
	}
	return &StuckIndex{l}, nil
}

type stuckIndex struct{ engine.OneKey }

func (k stuckIndex) Free(ctx context.Context, b engine.Backend, q engine.Query) ([]engine.KeyVersion, uint64, error) {
	free, next, err := k.OneKey.Free(ctx, b, q)
	if next <= q.Since {
		return nil, q.Since, err // the mistake: next may be 0, to start again
	}
	return free, next, err
}
