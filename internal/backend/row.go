package backend

import (
	"context"
	"database/sql"
	"errors"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/rowserver"
)

var errRowTTL = errors.New("the row lock lasts as long as its transaction, so it takes no --ttl")

// IsRow reports whether name selects the row lock.
func IsRow(name string) bool { return approach(name) == "row" }

func startRow(_ context.Context, b *Backend, ttl time.Duration) error {
	if ttl != 0 {
		return errRowTTL
	}
	server := rowserver.New()
	server.OnStatement = func() { b.meter.count(false) }
	b.Notice = rowserver.Notice
	b.Connect = func(context.Context) (lock.Locker, error) {
		db := sql.OpenDB(server)
		b.onClose(db.Close)
		return b.own(rowlock.NewMutex(db, rowlock.MutexConfig{Dialect: dialect.Postgres(), Clock: rowserver.Clock()}))
	}
	return nil
}

// OpenRow is like [Open] for the row lock on a real PostgreSQL. That lock has no scheme of its own.
func OpenRow(ctx context.Context, rawURL string, ttl time.Duration) (*Backend, error) {
	a, err := lock.ParseAddress(rawURL)
	switch {
	case err != nil:
		return nil, err
	case a.Scheme != "postgres" && a.Scheme != "postgresql":
		return nil, errors.New("the row lock's demo needs a URL such as postgres://user@localhost/app")
	case ttl != 0:
		return nil, errRowTTL
	}
	b := &Backend{Name: "row on " + a.String()}
	b.Connect = func(ctx context.Context) (lock.Locker, error) {
		db, schema, err := b.openDatabase(ctx, rawURL)
		if err != nil {
			return nil, err
		}
		config := rowlock.MutexConfig{Dialect: dialect.Postgres(), Accept: a.Params.Accept()}
		if schema != "" {
			config.Table = pgx.Identifier{schema}.Sanitize() + ".lockstep_rows"
		}
		m, err := rowlock.NewMutex(db, config)
		if err != nil {
			return nil, err
		}
		b.onClose(m.Close)
		return m, a.Redact(m.CreateSchema(ctx))
	}
	return b, nil
}

// postgresClient is a client of lock.Open for a session lock on PostgreSQL.
type postgresClient interface {
	Database() (db *sql.DB, schema string)
	URLWarning() error
}

// openDatabase returns a pool for a URL of PostgreSQL, and the schema that it names, or "".
// It borrows the pool of the session lock, which creates no table, so only the driver reads the URL.
func (b *Backend) openDatabase(ctx context.Context, rawURL string) (db *sql.DB, schema string, err error) {
	client, err := b.own(lock.Open(ctx, strings.Replace(rawURL, ":", "+session:", 1)))
	if err != nil {
		return nil, "", errors.New(strings.Replace(err.Error(), "+session:", ":", 1))
	}
	postgres := client.(postgresClient)
	b.Warning = postgres.URLWarning()
	db, schema = postgres.Database()
	return db, schema, nil
}
