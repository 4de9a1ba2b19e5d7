package antipattern_test

import (
	"testing"

	"github.com/lockstep-sim/lockstep/impl/internal/pinned/pinnedtest"
	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/sessionlock/antipattern"
)

func TestPooled_unlockOnAnotherConnection(t *testing.T) {
	sqltest.Each(t, func(t *testing.T, b sqltest.Backend) {
		if b.Server == nil {
			t.Skip("SQLite has no session locks")
		}
		p := antipattern.Pooled{DB: b.DB, Dialect: b.Dialect}
		granted := func() bool {
			ok, err := p.TryLock(t.Context(), "job")
			pinnedtest.Want(t, err)
			return ok
		}
		if !granted() {
			t.Fatal("a free lock was refused")
		}

		busy, err := b.DB.Conn(t.Context()) // another request draws the holder's connection
		pinnedtest.Want(t, err)
		pinnedtest.Want(t, p.Unlock(t.Context(), "job"))
		if granted() {
			t.Error("the unlock on another connection freed the lock")
		}

		pinnedtest.Want(t, busy.Close())
		if a, b := granted(), granted(); !a || !b {
			t.Error("two callers on the holder's connection were not both granted")
		}
	})
}
