package drivers_test

import (
	"database/sql"
	"errors"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// tokenOfUse takes and releases a lock.
func tokenOfUse(t *testing.T, l lock.Locker, key string) lock.Token {
	t.Helper()
	lease, err := l.TryAcquire(t.Context(), key)
	must(t, err)
	must(t, lease.Release(t.Context()))
	token, _ := lease.Token()
	return token
}

// age moves the times in the lock tables back by two days.
func age(t *testing.T, db *sql.DB) {
	t.Helper()
	for _, statement := range []string{
		"UPDATE lockstep_locks SET expires_ms = expires_ms - 172800000",
		"UPDATE lockstep_locks_floor SET raised_ms = raised_ms - 172800000",
	} {
		_, err := db.Exec(statement)
		must(t, err)
	}
}

func TestCleanUp_clientOfOpen(t *testing.T) {
	inShop(t, map[string]func(shop){"": func(s shop) {
		c := useLock(s, s.url("postgres")+"&prefix=shop/")
		last := tokenOfUse(s.T, c, "used")
		for run := range int64(2) { // the first raises the floor
			age(s.T, s.admin)
			if deleted, err := c.(lock.Cleaner).CleanUp(s.Context(), time.Hour); deleted != run || err != nil {
				s.Errorf("run %d has deleted %d rows: %v", run, deleted, err)
			}
		}
		if token := tokenOfUse(s.T, c, "used"); token <= last {
			s.Errorf("token %d follows %d", token, last)
		}
		must(s.T, c.Close())
		if _, err := c.(lock.Cleaner).CleanUp(s.Context(), time.Hour); !errors.Is(err, lock.ErrClosed) {
			s.Errorf("CleanUp after Close = %v", err)
		}
	}})
}

func TestCleanUp_otherBackend(t *testing.T) {
	if _, err := open(t, "embedded:redis").(lock.Cleaner).CleanUp(t.Context(), time.Hour); !errors.Is(err, errors.ErrUnsupported) {
		t.Errorf("CleanUp = %v, want ErrUnsupported", err)
	}
}
