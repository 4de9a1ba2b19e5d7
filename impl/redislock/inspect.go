package redislock

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/inspect"
)

// Inspect implements lock.Inspector for every kind of lock of this package, whichever
// kind it is called on. It reports a token only with Config.Fencing. On a Redlock it
// lists every owner that some server has: Detail says on how many, and Minority that
// they are too few.
func (l locker) Inspect(ctx context.Context, key string) (lock.State, error) {
	states := make([]lock.State, len(*l.servers))
	var silent atomic.Int32
	err := l.visit(key, func(i int, target inspect.Lock) error {
		s, err := target.State(ctx)
		if err != nil {
			silent.Add(1)
			return err
		}
		states[i] = s
		return nil
	})
	switch {
	case err != nil:
		return lock.State{}, fmt.Errorf("redislock: inspect %q: %w", key, err)
	case len(states) > 1:
		return tally(states, int(silent.Load())), nil
	}
	return states[0], nil
}

// Free implements lock.Inspector. It ends all holds of a reentrant owner. The first
// waiter of a [Fair] lock notices within Config.Poll, all others at once.
func (l locker) Free(ctx context.Context, key string, h lock.Holder) error {
	if _, err := strconv.ParseUint(h.ID, 10, 64); err == nil && !h.HasRemaining && strings.HasSuffix(key, ":token") {
		return fmt.Errorf("redislock: free %q: %w: this is a lock's token counter, and without it the tokens would start again", key, lock.ErrInvalid)
	}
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

// tally merges the states of independent servers, of which so many were silent. A grant
// is a minority only if the silent servers could not make it a majority.
func tally(states []lock.State, silent int) (merged lock.State) {
	copies := map[string][]lock.Holder{}
	for _, s := range states {
		for _, h := range s.Holders {
			if copies[h.ID] = append(copies[h.ID], h); len(copies[h.ID]) == 1 {
				merged.Holders = append(merged.Holders, h)
			}
		}
	}
	quorum := len(states)/2 + 1
	for i, first := range merged.Holders {
		all := copies[first.ID]
		// The grant lasts as long as a majority of its copies.
		slices.SortStableFunc(all, func(a, b lock.Holder) int { return cmp.Compare(b.Remaining, a.Remaining) })
		h := all[min(quorum, len(all))-1]
		h.Minority = len(all)+silent < quorum
		h.Detail = fmt.Sprintf("on %d of %d servers", len(all), len(states))
		if len(all) < quorum && !h.Minority {
			h.Detail += fmt.Sprintf(", and perhaps on %d without an answer", silent)
		}
		merged.Holders[i] = h
	}
	return merged
}
