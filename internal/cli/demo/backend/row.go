package backend

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/internal/simsql/rowserver"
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
	b.connect = func(context.Context) (lock.Locker, error) {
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
	// pgx and the server would quote a stray parameter, which may be a piece of a password.
	// So the session lock, which creates nothing, tries the URL first.
	probe, err := lock.Open(ctx, strings.Replace(rawURL, ":", "+session:", 1))
	if err != nil {
		return nil, errors.New(strings.Replace(err.Error(), "+session:", ":", 1))
	}
	_ = probe.Close() // it holds nothing
	config, err := pgx.ParseConfig(rawURL)
	if err != nil {
		return nil, fmt.Errorf("%s: pgx cannot parse the URL", a) // err quotes it
	}
	b := &Backend{Name: "row on " + a.String()}
	b.connect = func(ctx context.Context) (lock.Locker, error) {
		db := sql.OpenDB(redacting{stdlib.GetConnector(*config), a})
		b.onClose(db.Close)
		m, err := rowlock.NewMutex(db, rowlock.MutexConfig{Dialect: dialect.Postgres()})
		if err != nil {
			return nil, err
		}
		b.onClose(m.Close)
		return m, a.Redact(m.CreateSchema(ctx))
	}
	return b, nil
}

// redacting hides the user's name in the errors of failed logins.
type redacting struct {
	driver.Connector
	address lock.Address
}

// Connect implements driver.Connector.
func (r redacting) Connect(ctx context.Context) (driver.Conn, error) {
	conn, err := r.Connector.Connect(ctx)
	return conn, r.address.Redact(err)
}
