package redislock

import (
	"context"
	"fmt"
	"slices"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/inspect"
)

// Inspect implements lock.Inspector for every kind of lock of this package, whichever
// kind it is called on. It reports a token only with Config.Fencing. On a Redlock it
// lists every owner that some server has, and Detail says on how many.
func (l locker) Inspect(ctx context.Context, key string) (lock.State, error) {
	states := make([]lock.State, len(*l.servers))
	err := l.visit(key, func(i int, target inspect.Lock) (err error) {
		states[i], err = target.State(ctx)
		return err
	})
	switch {
	case err != nil:
		return lock.State{}, fmt.Errorf("redislock: inspect %q: %w", key, err)
	case len(states) > 1:
		return tally(states), nil
	}
	return states[0], nil
}

// Free implements lock.Inspector. It ends all holds of a reentrant owner. The first
// waiter of a [Fair] lock notices within Config.Poll, all others at once.
func (l locker) Free(ctx context.Context, key string, h lock.Holder) error {
	freed := make([]bool, len(*l.servers))
	err := l.visit(key, func(i int, target inspect.Lock) (err error) {
		freed[i], err = target.Free(ctx, h)
		return err
	})
	switch {
	case err == nil && slices.Contains(freed, true):
		return nil
	case err == nil:
		err = lock.ErrNotHeld
	default:
		err = withDoubt(err)
	}
	return fmt.Errorf("redislock: free %q: %w", key, err)
}

func (l locker) visit(key string, f func(i int, target inspect.Lock) error) error {
	c, err := l.engine.Claim(key)
	if err != nil {
		return err
	}
	return l.onMajority(func(i int, conn engine.Conn) error { return f(i, inspect.Lock{Conn: conn, Claim: c}) })
}

// tally merges what independent servers have.
func tally(states []lock.State) (merged lock.State) {
	count := map[string]int{}
	for _, s := range states {
		for _, h := range s.Holders {
			if count[h.ID]++; count[h.ID] == 1 {
				merged.Holders = append(merged.Holders, h)
			}
		}
	}
	for i, h := range merged.Holders {
		merged.Holders[i].Detail = fmt.Sprintf("on %d of %d servers", count[h.ID], len(states))
	}
	return merged
}
