package rowlock_test

import (
	"context"
	"database/sql"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/internal/contract"
	"github.com/lockstep-sim/lockstep/impl/internal/pinned/pinnedtest"
	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/locktest"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

const conformanceTTL = realserver.TTL

// kind is a lock of this package.
type kind struct {
	caps locktest.Capabilities
	make func(db *sql.DB, d dialect.Dialect) (schemaLocker, error)
}

type schemaLocker interface {
	lock.Locker
	CreateSchema(ctx context.Context) error
}

var conforming = map[string]kind{
	"mutex": {
		// It lasts as long as its connection.
		contract.Full(locktest.Capabilities{TTL: conformanceTTL, Unbounded: true}),
		func(db *sql.DB, d dialect.Dialect) (schemaLocker, error) {
			return rowlock.NewMutex(db, rowlock.MutexConfig{Dialect: d, CheckEvery: conformanceTTL / 5, Slice: conformanceTTL / 5})
		},
	},
	"record": {
		contract.Full(locktest.Capabilities{TTL: conformanceTTL, Fencing: true, Reentrant: true}),
		func(db *sql.DB, d dialect.Dialect) (schemaLocker, error) {
			return rowlock.NewRecord(db, rowlock.RecordConfig{
				Dialect: d, TTL: conformanceTTL, Clock: realserver.PatientClock(),
			})
		},
	},
}

func TestConformance(t *testing.T) {
	t.Parallel()
	for name, open := range sqltest.Servers {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := open(t)
			for name, k := range conforming {
				t.Run(name, func(t *testing.T) {
					t.Parallel() // the kinds have different tables
					if k.caps.Unbounded && b.Dialect.Kind() == dialect.KindMySQL {
						k.caps.Inspects = false // MySQL does not say which connection holds a row
					}
					locktest.Run(t, locktest.Suite{
						Capabilities: k.caps,
						Start:        func(t *testing.T) locktest.Backend { return k.on(t, b) },
					})
				})
			}
		})
	}
}

func (k kind) on(t *testing.T, b sqltest.Backend) locktest.Backend {
	connect := func(t *testing.T) (*pinnedtest.Wires, schemaLocker) {
		w := &pinnedtest.Wires{}
		db := w.Open(t, b)
		t.Cleanup(func() { _ = db.Close() })
		l, err := k.make(db, b.Dialect)
		if err != nil {
			t.Fatal(err)
		}
		return w, l
	}
	_, admin := connect(t)
	if err := admin.CreateSchema(t.Context()); err != nil {
		t.Fatal(err)
	}
	return locktest.Backend{Client: func(t *testing.T) (lock.Locker, func()) {
		w, l := connect(t)
		return l, w.Cut
	}}
}
