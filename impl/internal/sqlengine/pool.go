package sqlengine

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"io"
)

// Pool sends single statements. Unlike sql.DB it marks a failure to get a
// connection with [NoEffect], and drops connections to a server that has become
// read-only, so that the next statement can find the new primary.
type Pool struct{ DB *sql.DB }

// Exec runs a statement that returns no rows.
func (p Pool) Exec(ctx context.Context, statement string, args ...any) (r sql.Result, err error) {
	err = p.use(ctx, func(conn *sql.Conn) error {
		r, err = conn.ExecContext(ctx, statement, args...)
		return err
	})
	return r, err
}

// One is a [ReadRow]. Without a row it returns sql.ErrNoRows.
func (p Pool) One(ctx context.Context, query string, args []any, dest ...any) error {
	return ExplainFullPool(p.DB, p.DB.QueryRowContext(ctx, query, args...).Scan(dest...))
}

// Text returns all rows of a query as text. NULL is empty.
func (p Pool) Text(ctx context.Context, query string, args ...any) (rows [][]string, err error) {
	err = p.use(ctx, func(conn *sql.Conn) error {
		rows, err = readText(ctx, conn, query, args)
		return err
	})
	return rows, err
}

// Number runs a statement that returns one number or no row. Its arguments must be
// strings and int64s. Where it can, it calls the driver directly, because
// database/sql starts a goroutine for every query that can be cancelled.
func (p Pool) Number(ctx context.Context, query string, args ...any) (n sql.NullInt64, err error) {
	err = p.use(ctx, func(conn *sql.Conn) error {
		err := conn.Raw(func(c any) error { return queryDriver(ctx, c, query, args, &n) })
		if errors.Is(err, driver.ErrSkip) {
			return queryConn(ctx, conn, query, args, &n)
		}
		return err
	})
	return n, err
}

// queryDriver reads the rows to their end, since the commit comes after the last
// one and may yet fail.
func queryDriver(ctx context.Context, conn any, query string, args []any, dest sql.Scanner) error {
	queryer, ok := conn.(driver.QueryerContext)
	if !ok {
		return driver.ErrSkip
	}
	named := make([]driver.NamedValue, len(args))
	for i, arg := range args {
		named[i] = driver.NamedValue{Ordinal: i + 1, Value: arg}
	}
	rows, err := queryer.QueryContext(ctx, query, named)
	if err != nil {
		return err
	}
	for row := make([]driver.Value, 1); err == nil; {
		if err = rows.Next(row); err == nil {
			err = dest.Scan(row[0])
		}
	}
	if closed := rows.Close(); err == io.EOF {
		return closed
	}
	return err
}

// queryConn is queryDriver for drivers that must prepare their statements.
func queryConn(ctx context.Context, conn *sql.Conn, query string, args []any, dest sql.Scanner) error {
	rows, err := conn.QueryContext(ctx, query, args...)
	if err != nil {
		return err
	}
	defer rows.Close()
	for rows.Next() {
		if err := rows.Scan(dest); err != nil {
			return err
		}
	}
	return rows.Err()
}

// use calls send with a connection. Like sql.DB it skips connections that
// turn out to be lost, as all idle ones are after a restart of the server.
func (p Pool) use(ctx context.Context, send func(*sql.Conn) error) error {
	err := p.useOnce(ctx, send)
	if errors.Is(err, driver.ErrBadConn) {
		for left := p.DB.Stats().Idle + 1; left > 0 && errors.Is(err, driver.ErrBadConn); left-- {
			err = p.useOnce(ctx, send)
		}
	}
	return err
}

func (p Pool) useOnce(ctx context.Context, send func(*sql.Conn) error) error {
	conn, err := Conn(ctx, p.DB)
	if err != nil {
		return NoEffect(err)
	}
	defer conn.Close()
	if err = send(conn); ReadOnly(err) {
		Discard(conn)
	}
	return err
}

// Changed returns the number of rows that a statement has changed, given its result and error.
func Changed(r sql.Result, err error) (int64, error) {
	if err != nil {
		return 0, err
	}
	return r.RowsAffected()
}

// Interruptible reports whether a statement returns as soon as its context ends, even
// on a silent server. pgx and go-sql-driver/mysql close the connection; lib/pq asks the
// server to cancel, and waits. Names are compared so that no driver has to be imported.
func Interruptible(db *sql.DB) bool {
	name := fmt.Sprintf("%T", db.Driver())
	return name == "*stdlib.Driver" || name == "*mysql.MySQLDriver"
}
