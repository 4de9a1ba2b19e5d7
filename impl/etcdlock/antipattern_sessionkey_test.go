package etcdlock_test

import (
	"errors"
	"testing"

	"go.etcd.io/etcd/client/v3/concurrency"

	"github.com/lockstep-sim/lockstep/impl/etcdlock"
	"github.com/lockstep-sim/lockstep/impl/etcdlock/antipattern"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Both mutexes let two callers of one session in, and the first release frees the lock.
func TestSessionKey_likeEtcdsOwnMutex(t *testing.T) {
	t.Parallel()
	inWrongWorld(t, func(t *testing.T, w *wrongWorld) {
		ctx := t.Context()
		want := func(got, want error) {
			t.Helper()
			if !errors.Is(got, want) {
				t.Fatalf("got %v, want %v", got, want)
			}
		}
		session, err := concurrency.NewSession(w.client)
		want(err, nil)
		defer session.Close()
		theirs, theirSecond := concurrency.NewMutex(session, key), concurrency.NewMutex(session, key)
		ours, err := antipattern.NewSessionKey(etcdlock.NewStore(w.client), new(antipattern.SharedSession), etcdlock.Config{})
		want(err, nil)

		want(theirs.TryLock(ctx), nil)
		want(theirSecond.TryLock(ctx), nil)
		_, err = ours.TryAcquire(ctx, key)
		want(err, lock.ErrNotAcquired)
		want(theirs.Unlock(ctx), nil)

		first, err := ours.TryAcquire(ctx, key)
		want(err, nil)
		second, err := ours.TryAcquire(ctx, key)
		want(err, nil)
		want(theirs.TryLock(ctx), concurrency.ErrLocked)
		want(first.Release(ctx), nil)
		want(theirs.TryLock(ctx), nil)
		want(second.Release(ctx), nil)
	})
}
