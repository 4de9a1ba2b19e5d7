// Package sqltest gives tests the databases that the SQL locks run on: embedded SQLite
// and the real servers. A [Tap] records their statements and injects faults.
package sqltest

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"net"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/embedded/sqlite"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// Backend is one database under test.
type Backend struct {
	Name    string
	DB      *sql.DB
	Dialect dialect.Dialect
	Tap     *Tap
	// Server is the database's process; nil for SQLite.
	Server Server
}

// Server is a database server that a test can kill and restart.
type Server interface {
	Addr() string
	DSN() string
	Kill()
	Restart(t testing.TB)
}

// Kind returns the family of the database.
func (b Backend) Kind() dialect.Kind { return b.Dialect.Kind() }

// Now returns the database's time in milliseconds.
func (b Backend) Now(t testing.TB) (ms int64) {
	t.Helper()
	b.Scan(t, "SELECT "+b.Dialect.Now(), nil, &ms)
	return ms
}

// Exec runs a statement with ? for its arguments.
func (b Backend) Exec(t testing.TB, statement string, args ...any) (changed int64) {
	t.Helper()
	r, err := b.DB.ExecContext(context.Background(), b.Dialect.Rewrite(statement, nil), args...)
	if err != nil {
		t.Fatalf("%s: %v", statement, err)
	}
	changed, _ = r.RowsAffected() // none of the drivers fails here
	return changed
}

// Scan reads one row.
func (b Backend) Scan(t testing.TB, query string, args []any, dest ...any) {
	t.Helper()
	err := b.DB.QueryRowContext(context.Background(), b.Dialect.Rewrite(query, nil), args...).Scan(dest...)
	if err != nil {
		t.Fatalf("%s: %v", query, err)
	}
}

// Each runs test once for each available database, in parallel, on a server of its own.
func Each(t *testing.T, test func(t *testing.T, b Backend)) {
	run := func(name string, open func(testing.TB) Backend) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(t, open(t))
		})
	}
	run("sqlite", func(t testing.TB) Backend { return SQLite(t, nil) })
	run("postgres", Postgres)
	run("mariadb", MariaDB)
}

// Servers starts each database server by its name. Unlike [Each] it includes MySQL,
// which takes seconds to start.
var Servers = map[string]func(testing.TB) Backend{
	"postgres": Postgres,
	"mariadb":  MariaDB,
	"mysql":    func(t testing.TB) Backend { return MySQL(t) },
}

// SQLite opens a database in memory, which reads clk if that is not nil.
func SQLite(t testing.TB, clk clock.Clock) Backend {
	t.Helper()
	cfg := sqlite.Config{Clock: clk}
	connector, err := sqlite.NewConnector(cfg)
	Must(t, err)
	b := tapped(t, "sqlite", connector, sqlite.DialectFor(cfg))
	keep, err := b.DB.Conn(context.Background())
	Must(t, err)
	t.Cleanup(func() { _ = keep.Close() })
	return b
}

// Postgres starts a PostgreSQL for the length of the test.
func Postgres(t testing.TB) Backend {
	t.Helper()
	return onServer(t, "postgres", realserver.Postgres(t))
}

// MariaDB starts a MariaDB for the length of the test.
func MariaDB(t testing.TB) Backend {
	t.Helper()
	return onServer(t, "mariadb", realserver.MariaDB(t))
}

// MySQL starts a MySQL for the length of the test. Settings such as
// "autocommit=0" override the server's defaults.
func MySQL(t testing.TB, settings ...string) Backend {
	t.Helper()
	return onServer(t, "mysql", realserver.MySQL(t, settings...))
}

func onServer(t testing.TB, name string, server Server) Backend {
	t.Helper()
	connector, d, err := Connector(name, server.DSN(), new(net.Dialer).DialContext)
	Must(t, err)
	b := tapped(t, name, connector, d)
	b.Server = server
	return b
}

func tapped(t testing.TB, name string, c driver.Connector, d dialect.Dialect) Backend {
	tap := new(Tap)
	db := sql.OpenDB(tap.Connector(c))
	t.Cleanup(func() { _ = db.Close() })
	return Backend{Name: name, DB: db, Dialect: d, Tap: tap}
}
