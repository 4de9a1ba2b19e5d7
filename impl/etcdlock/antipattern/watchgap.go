package antipattern

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/etcdlock"
)

// WatchGap is WRONG: after a refusal it sets a watch and waits without reading again. If
// the key is deleted between the refusal and the watch, it waits for ever for a free lock.
// Instead: set the watch, read again, then wait.
//
// It implements lock.Locker.
type WatchGap struct{ *HerdWatch }

// NewWatchGap takes the arguments of etcdlock.NewOnStore.
func NewWatchGap(store etcdlock.Store, cfg etcdlock.Config) (*WatchGap, error) {
	return newVariant[WatchGap](store, cfg, func(l *HerdWatch) { l.wait = (*session).waitWithoutRead })
}

// waitWithoutRead makes the mistake.
func (s *session) waitWithoutRead(ctx context.Context, key string, _ int64) error {
	watch, err := s.store.Watch(ctx, key)
	if err != nil {
		return err
	}
	defer watch.Close()
	return watch.WaitDeleted(ctx)
}
