package zklock_test

import (
	"errors"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk"
	"github.com/lockstep-sim/lockstep/impl/embedded/zk/state"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock"
)

func (w world) mutexWithID(id string) *zklock.Mutex {
	m := must(zklock.New(w.dial(w.srv.NewLink()), zklock.Config{NewOwner: func() string { return id }}))
	w.Cleanup(func() { _ = m.Close() })
	return m
}

func TestAcquire_idIsPrefixOfHolders(t *testing.T) {
	for _, holder := range []string{"host-10", "host-1-b", "host-1-lock-", "host-1-lock-0000000000"} {
		inBubble(t, func(t *testing.T, w world) {
			w.acquire(w.mutexWithID(holder), "k")
			w.srv.SetFault(zk.Once(state.OpCreate, zk.CutBefore))
			if _, err := w.mutexWithID("host-1").TryAcquire(t.Context(), "k"); !errors.Is(err, lock.ErrHeld) {
				t.Errorf("beside %s: %v, want ErrHeld", holder, err)
			}
		})
	}
}

func TestAcquire_slashInID(t *testing.T) {
	inBubble(t, func(t *testing.T, w world) {
		m := w.mutexWithID("pod/1")
		w.srv.SetFault(func(int64, state.Request) zk.Action { return zk.CutBefore })
		if _, err := m.TryAcquire(t.Context(), "k"); !errors.Is(err, lock.ErrInvalid) {
			t.Errorf("got %v, want ErrInvalid", err)
		}
		w.srv.SetFault(nil)
		w.acquire(w.process(), "k", lock.WithOwner("pod/1")) // this owner is never part of a path
	})
}
