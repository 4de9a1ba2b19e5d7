//go:build unix

package sqllock_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/fencing/sqlfencing"
	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock"
	"github.com/lockstep-sim/lockstep/internal/dev/holdertest"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

var processTests = suite{
	"a killed holder is succeeded when its lease is over": func(t *testing.T, w *world) { w.holders(t).KilledHolder(t) },
	"a stopped holder finds out, and is fenced off":       func(t *testing.T, w *world) { w.holders(t).StoppedHolder(t) },
}

func init() { holdertest.RunIfHolder(openHolder) }

// openHolder takes the table, and the database by name and address.
func openHolder(_ context.Context, args []string) (lock.Locker, error) {
	db, d, err := sqltest.Dial(args[1], args[2])
	if err != nil {
		return nil, err
	}
	return sqllock.New(db, sqllock.Config{
		Dialect: d, Table: args[0], TTL: realserver.TTL, RenewEvery: 100 * time.Millisecond,
		Clock: realserver.PatientClock(),
	})
}

// holders describes the lock for other processes, beside a resource in the same database.
func (w *world) holders(t *testing.T) holdertest.Backend {
	t.Helper()
	w.needsServer(t)
	rows, err := rowlock.New(w.DB, rowlock.Config{Dialect: w.Dialect})
	must(t, err)
	resource := sqlfencing.NewResource(rows, w.table+"_data")
	must(t, errors.Join(resource.CreateSchema(t.Context()), resource.Create(t.Context(), "x", 0)))
	return holdertest.Backend{
		Key: key, Args: []string{w.table, w.Name, w.Server.DSN()}, TTL: realserver.TTL,
		Next: w.mutex(t, sqllock.Config{PollMax: 10 * time.Millisecond}),
		Look: func(t testing.TB) (s holdertest.Standing) {
			var ends int64
			w.Scan(t, "SELECT owner, expires_ms FROM "+w.table+" WHERE name = ?", []any{key}, &s.Owner, &ends)
			s.Ends = time.UnixMilli(ends)
			return s
		},
		Write: func(value int64, token lock.Token) error { return resource.Write(t.Context(), "x", value, token) },
	}
}
