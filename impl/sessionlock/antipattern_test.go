package sessionlock_test

import (
	"testing"

	"github.com/lockstep-sim/lockstep/impl/sessionlock/antipattern"
)

// pooled unlocks on another connection than the one that holds the lock.
func (s server) pooled(t *testing.T) {
	db := s.dial(t, s.Server.DSN())
	p := antipattern.Pooled{DB: db, Dialect: s.Dialect}
	granted := func() bool {
		ok, err := p.TryLock(t.Context(), "job")
		want(t, err)
		return ok
	}
	if !granted() {
		t.Fatal("a free lock was refused")
	}

	busy, err := db.Conn(t.Context()) // another request draws the holder's connection
	want(t, err)
	want(t, p.Unlock(t.Context(), "job"))
	if granted() {
		t.Error("the unlock on another connection freed the lock")
	}

	want(t, busy.Close())
	if a, b := granted(), granted(); !a || !b {
		t.Error("two callers on the holder's connection were not both granted")
	}
}
