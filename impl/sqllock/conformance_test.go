package sqllock_test

import (
	"database/sql"
	"path/filepath"
	"runtime"
	"testing"
	"testing/synctest"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/embedded/sqlite"
	"github.com/lockstep-sim/lockstep/impl/internal/contract"
	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/locktest"
	"github.com/lockstep-sim/lockstep/impl/sqllock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

const conformanceTTL = realserver.TTL

// TestConformance runs in virtual time, which the database reads too.
func TestConformance(t *testing.T) {
	locktest.Run(t, locktest.Suite{
		Capabilities: contract.Full(locktest.Capabilities{TTL: conformanceTTL, Fencing: true}),
		In:           synctest.Test,
		Start:        func(t *testing.T) locktest.Backend { return onSQLite(t, sqlite.Config{Clock: clock.Real()}) },
	})
}

func TestConformanceOnFile(t *testing.T) {
	t.Parallel()
	realserver.Slow(t)
	locktest.Run(t, locktest.Suite{
		Capabilities: contract.Full(locktest.Capabilities{TTL: conformanceTTL, Fencing: true}),
		Start: func(t *testing.T) locktest.Backend {
			return onSQLite(t, sqlite.Config{Path: filepath.Join(t.TempDir(), "locks.db")})
		},
	})
}

func onSQLite(t *testing.T, cfg sqlite.Config) locktest.Backend {
	connector, err := sqlite.NewConnector(cfg)
	sqltest.Must(t, err)
	keep, err := connector.Connect(t.Context()) // a database in memory ends with its last connection
	sqltest.Must(t, err)
	t.Cleanup(func() { _ = keep.Close() })
	return onDatabase(t, func(t *testing.T) *sql.DB {
		db := sql.OpenDB(connector)
		t.Cleanup(func() { _ = db.Close() }) // a crash has closed it already
		return db
	}, sqlite.DialectFor(cfg))
}

func TestConformanceOnServers(t *testing.T) {
	t.Parallel()
	for name, open := range sqltest.Servers {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := open(t)
			connect := func(t *testing.T) *sql.DB {
				db, _, err := sqltest.Dial(b.Name, b.Server.DSN())
				if err != nil {
					t.Fatal(err)
				}
				t.Cleanup(func() { _ = db.Close() }) // a crash has closed it already
				return db
			}
			locktest.Run(t, locktest.Suite{
				Capabilities: contract.Full(locktest.Capabilities{TTL: conformanceTTL, Fencing: true}),
				Start:        func(t *testing.T) locktest.Backend { return onDatabase(t, connect, b.Dialect) },
			})
		})
	}
}

func onDatabase(t *testing.T, connect func(*testing.T) *sql.DB, d dialect.Dialect) locktest.Backend {
	make := func(t *testing.T, db *sql.DB) *sqllock.Mutex {
		m, err := sqllock.New(db, sqllock.Config{Dialect: d, TTL: conformanceTTL, Clock: realserver.PatientClock()})
		if err != nil {
			t.Fatal(err)
		}
		return m
	}
	admin := connect(t)
	if err := make(t, admin).CreateSchema(t.Context()); err != nil {
		t.Fatal(err)
	}
	return locktest.Backend{
		Client: func(t *testing.T) (lock.Locker, func()) {
			db := connect(t)
			return make(t, db), func() {
				_ = db.Close()
				for db.Stats().InUse > 0 { // Close lets a running statement finish
					runtime.Gosched()
				}
			}
		},
		Left: func(t *testing.T) (held []string) {
			rows, err := admin.QueryContext(t.Context(), "SELECT name FROM "+sqllock.DefaultTable+" WHERE owner <> ''")
			if err != nil {
				t.Fatal(err)
			}
			defer rows.Close()
			for rows.Next() {
				var name string
				if err := rows.Scan(&name); err != nil {
					t.Fatal(err)
				}
				held = append(held, name)
			}
			return held
		},
	}
}
