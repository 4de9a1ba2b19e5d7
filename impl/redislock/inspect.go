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
)

// Inspect implements lock.Inspector for every kind of lock of this package, whichever
// kind it is called on. It reports a token only with Config.Fencing. On a Redlock it
// lists every owner that some server has: Detail says on how many, and Minority that
// they are too few.
func (l locker) Inspect(ctx context.Context, key string) (lock.State, error) {
	states := make([]lock.State, len(l.engine.Servers()))
	var failed atomic.Int32
	err := l.visit(key, func(i int, target storedLock) error {
		s, err := target.state(ctx)
		if err != nil {
			failed.Add(1)
			return err
		}
		states[i] = s
		return nil
	})
	switch {
	case err != nil:
		return lock.State{}, fmt.Errorf("redislock: inspect %q: %w", key, err)
	case len(states) > 1:
		return mergeStates(states, int(failed.Load())), nil
	}
	return states[0], nil
}

// Free implements lock.Inspector. It ends all holds of a reentrant owner. The first
// waiter of a [Fair] lock notices within Config.Poll, all others at once.
func (l locker) Free(ctx context.Context, key string, h lock.Holder) error {
	if _, err := strconv.ParseUint(h.ID, 10, 64); err == nil && !h.HasRemaining && strings.HasSuffix(key, ":token") {
		return fmt.Errorf("redislock: free %q: %w: this is a lock's token counter, and without it the tokens would start again", key, lock.ErrInvalid)
	}
	freed := make([]bool, len(l.engine.Servers()))
	err := l.visit(key, func(i int, target storedLock) (err error) {
		freed[i], err = target.free(ctx, h)
		return err
	})
	switch {
	case err == nil && slices.Contains(freed, true):
		return nil
	case err == nil:
		err = lock.ErrNotHeld
	default:
		err = markUnknown(err)
	}
	return fmt.Errorf("redislock: free %q: %w", key, err)
}

// visit calls f for the lock on each server.
func (l locker) visit(key string, f func(i int, target storedLock) error) error {
	s, err := l.engine.NewSpec(key, lock.Request{})
	if err != nil {
		return err
	}
	return l.engine.OnMajority(func(i int, conn engine.Conn) error { return f(i, storedLock{conn, s}) })
}

// mergeStates merges the states of independent servers, of which failed did not reply. A
// grant is a minority only if those could not make it a majority.
func mergeStates(states []lock.State, failed int) (merged lock.State) {
	copies := map[string][]lock.Holder{}
	for _, s := range states {
		for _, h := range s.Holders {
			copies[h.ID] = append(copies[h.ID], h)
			if len(copies[h.ID]) == 1 {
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
		h.Minority = len(all)+failed < quorum
		h.Detail = fmt.Sprintf("on %d of %d servers", len(all), len(states))
		if len(all) < quorum && !h.Minority {
			h.Detail += fmt.Sprintf(", and perhaps on %d without an answer", failed)
		}
		merged.Holders[i] = h
	}
	return merged
}
