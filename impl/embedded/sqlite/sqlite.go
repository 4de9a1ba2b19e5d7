package sqlite

import (
	"cmp"
	"context"
	"database/sql"
	"database/sql/driver"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"sync/atomic"
	"time"

	modernc "modernc.org/sqlite"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// nowFunction is the SQL function that reads [Config.Clock].
const nowFunction = "lockstep_now_ms"

// Config selects the database. The zero value is a fresh database in
// memory on the machine's own clock.
type Config struct {
	// Path is the database file. Empty or [Memory] means a database in memory, which ends
	// with Close.
	Path string
	// Clock supplies the time to statements, which can read it with now_ms(), in milliseconds
	// since 1970. It is for tests and simulators; nil means the machine's clock.
	Clock clock.Clock
	// BusyTimeout is how long a statement waits for another connection's
	// write before it fails with SQLITE_BUSY. The default is 2 s; a negative
	// value means not at all. SQLite waits in real time, whatever Clock says.
	BusyTimeout time.Duration
}

func (c Config) busyTimeout() time.Duration { return max(0, cmp.Or(c.BusyTimeout, 2*time.Second)) }

// Memory is SQLite's name for a database in memory.
const Memory = ":memory:"

// DB is an open database together with the dialect that fits it.
type DB struct {
	*sql.DB
	Dialect dialect.Dialect

	keep *sql.Conn
}

// Open opens the database. A database in memory is shared by all connections
// of the returned pool, and by nobody else.
func Open(ctx context.Context, cfg Config) (*DB, error) {
	connector, err := NewConnector(cfg)
	if err != nil {
		return nil, err
	}
	db := &DB{DB: sql.OpenDB(connector), Dialect: DialectFor(cfg)}
	// SQLite drops a database in memory with its last connection, so one stays open.
	if db.keep, err = db.Conn(ctx); err != nil {
		_ = db.DB.Close()
		return nil, fmt.Errorf("embedded sqlite: open %q: %w", cfg.Path, err)
	}
	return db, nil
}

// Close closes every connection. A database in memory is gone afterwards.
func (db *DB) Close() error {
	_ = db.keep.Close() // gives the connection back to the pool, which closes it next
	return db.DB.Close()
}

// DialectFor returns the dialect of a database opened with cfg. Its statements read
// cfg.Clock, if that is set.
func DialectFor(cfg Config) dialect.Dialect {
	if cfg.Clock == nil {
		return dialect.SQLite()
	}
	return dialect.SQLite().WithNow(nowFunction + "()")
}

// NewConnector returns the connector for [sql.OpenDB], for callers that wrap it. A
// database in memory lives only while at least one connection is open.
func NewConnector(cfg Config) (driver.Connector, error) {
	drv := new(modernc.Driver)
	now := func(*modernc.FunctionContext, []driver.Value) (driver.Value, error) {
		return clock.Or(cfg.Clock).Now().UnixMilli(), nil
	}
	for _, name := range []string{nowFunction, "now_ms"} {
		if err := drv.RegisterScalarFunction(name, 0, now); err != nil {
			return nil, fmt.Errorf("embedded sqlite: register %s: %w", name, err)
		}
	}
	if cfg.Path != "" && cfg.Path != Memory && !filepath.IsAbs(cfg.Path) && !os.IsPathSeparator(cfg.Path[0]) {
		dir, err := os.Getwd() // after a change of directory, new connections would open another file
		if err != nil {
			return nil, fmt.Errorf("embedded sqlite: %w", err)
		}
		cfg.Path = dir + string(filepath.Separator) + cfg.Path // Join would misread ".." after a link
	}
	return connector{driver: drv, dsn: dsn(cfg), busyTimeout: cfg.busyTimeout()}, nil
}

type connector struct {
	driver      *modernc.Driver
	dsn         string
	busyTimeout time.Duration
}

// busyPause is the time between two attempts to connect to a busy database.
const busyPause = 5 * time.Millisecond

// Connect implements [driver.Connector]. It retries within the busy timeout, because SQLite
// does not: the switch to WAL promotes a read lock, and waiting for that could deadlock. See
// sqlite3_busy_handler in its manual.
func (c connector) Connect(ctx context.Context) (driver.Conn, error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	clk := clock.Real()
	deadline := clk.Now().Add(c.busyTimeout)
	for {
		conn, err := c.driver.Open(c.dsn)
		if err == nil || dialect.SQLite().Class(err) != dialect.Busy || !clk.Now().Before(deadline) {
			return conn, err
		}
		if ended := clk.Sleep(ctx, busyPause); ended != nil {
			return nil, fmt.Errorf("%w: %w", ended, err)
		}
	}
}

// Driver implements [driver.Connector].
func (c connector) Driver() driver.Driver { return c.driver }

// databases numbers the databases in memory: the name is shared by all
// connections of the process, so each database needs its own.
var databases atomic.Int64

func dsn(cfg Config) string {
	q := url.Values{"_pragma": {fmt.Sprintf("busy_timeout(%d)", cfg.busyTimeout().Milliseconds())}}
	if cfg.Path == "" || cfg.Path == Memory { // SQLite would give each connection another one
		q.Set("vfs", "memdb")
		return fmt.Sprintf("file:/lockstep-%d?%s", databases.Add(1), q.Encode())
	}
	q.Add("_pragma", "journal_mode(WAL)")
	q.Add("_pragma", "synchronous(FULL)")
	return (&url.URL{Scheme: "file", Opaque: url.PathEscape(cfg.Path), RawQuery: q.Encode()}).String()
}
