package antipattern

import (
	"context"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/etcdlock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// WatchPast is safe but WRONG in its cost: it watches from the revision after its refusal.
// That misses no event and saves the second read, but etcd serves past events from a loop
// that runs every 100 ms. Instead: watch from now, then read again.
//
// It implements lock.Locker.
type WatchPast struct{ *HerdWatch }

// PastStore is a store whose watches can begin in the past, like the one from etcdlock.NewStore.
type PastStore interface {
	etcdlock.Store
	// WatchFrom is like Watch but starts at a revision.
	WatchFrom(ctx context.Context, key string, revision int64) (etcdlock.Watch, error)
}

// NewWatchPast takes the arguments of etcdlock.NewOnStore. A store
// that is not a [PastStore] is lock.ErrInvalid.
func NewWatchPast(store etcdlock.Store, cfg etcdlock.Config) (*WatchPast, error) {
	past, ok := store.(PastStore)
	if !ok {
		return nil, fmt.Errorf("antipattern: %w: the watches of %T begin now", lock.ErrInvalid, store)
	}
	wait := func(_ *session, ctx context.Context, key string, refused int64) error {
		watch, err := past.WatchFrom(ctx, key, refused+1) // the mistake
		if err != nil {
			return err
		}
		defer watch.Close()
		return watch.WaitDeleted(ctx)
	}
	return newVariant[WatchPast](store, cfg, func(l *HerdWatch) { l.wait = wait })
}
