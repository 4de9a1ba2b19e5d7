package redislock_test

import (
	"context"
	"io"
	"maps"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock"
)

func TestClose_endsTheLeaseFirst(t *testing.T) {
	all := maps.Clone(lockKinds)
	all["redlock"] = func(rdb redislock.Client, cfg redislock.Config) (_, _ lock.Locker) {
		return must(redislock.NewRedlock([]redislock.Client{rdb}, cfg)), nil
	}
	for kind, build := range all {
		t.Run(kind, func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T, s *store) {
				rdb, w := s.client()
				l, _ := build(rdb, unhurried)
				lease := acquire(t, l)
				w.fail(func(_ context.Context, name string, send func() error) error {
					select {
					case <-lease.Done():
					default:
						t.Errorf("Close sends %s while the lease is valid", name)
					}
					return send()
				})
				if err := l.(io.Closer).Close(); err != nil {
					t.Fatal(err)
				}
				s.checkNothingLeft()
			})
		})
	}
}
