package sqlengine

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
)

// Conn takes a connection from db. If the pool has none to give, the error says so.
func Conn(ctx context.Context, db *sql.DB) (*sql.Conn, error) {
	conn, err := db.Conn(ctx)
	return conn, ExplainFullPool(db, err)
}

// ExplainFullPool adds the cause to the error of a context that ended while all
// connections of db were in use. database/sql reports only the context's error.
func ExplainFullPool(db *sql.DB, err error) error {
	if !errors.Is(err, context.DeadlineExceeded) && !errors.Is(err, context.Canceled) {
		return err
	}
	if s := db.Stats(); s.MaxOpenConnections > 0 && s.InUse >= s.MaxOpenConnections {
		return fmt.Errorf("the pool is full, with all of its %d connections in use "+
			"(every holder and waiter of a row or session lock keeps one): %w", s.MaxOpenConnections, err)
	}
	return err
}

// Discard closes a connection instead of returning it to its pool.
func Discard(conn *sql.Conn) {
	_ = conn.Raw(func(any) error { return driver.ErrBadConn }) // this error makes database/sql close it
}
