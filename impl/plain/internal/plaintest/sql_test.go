package plaintest

import (
	"cmp"
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"go/doc/comment"
	"go/parser"
	"go/token"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-sim/lockstep/impl/embedded/sqlite"
	"github.com/lockstep-sim/lockstep/impl/plain/inrow"
	"github.com/lockstep-sim/lockstep/impl/plain/intable"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// schema returns the SQL in the package comment of a lock.
func schema(t *testing.T, folder string) string {
	file, err := parser.ParseFile(token.NewFileSet(), "../../"+folder+"/lock.go", nil, parser.ParseComments)
	must(t, err)
	for _, block := range new(comment.Parser).Parse(file.Doc.Text()).Content {
		if code, ok := block.(*comment.Code); ok {
			return code.Text
		}
	}
	t.Fatalf("the package comment of %s has no SQL", folder)
	return ""
}

func embeddedTable(t *testing.T) server {
	connector, err := sqlite.NewConnector(sqlite.Config{})
	must(t, err)
	table, _, _ := strings.Cut(schema(t, "intable"), "CREATE FUNCTION") // the connector has now_ms
	return tableServer(t, connector, table)
}

func realTable(t *testing.T) server { return tableServer(t, postgres(t), schema(t, "intable")) }

func tableServer(t *testing.T, connector driver.Connector, schema string) server {
	admin, s := sqlServer(t, connector, schema)
	s.remove = func(key string) error {
		_, err := admin.Exec(`DELETE FROM locks WHERE name = $1`, key)
		return err
	}
	return s
}

func realRow(t *testing.T) server {
	_, s := rowServer(t)
	return s
}

func rowServer(t *testing.T) (*sql.DB, server) {
	admin, s := sqlServer(t, postgres(t), schema(t, "inrow"))
	s.expire = func(key string) error {
		var ended bool // xmax is the transaction that has locked the row
		return admin.QueryRow(`SELECT pg_terminate_backend(pid) FROM pg_stat_activity, lockstep_rows
			WHERE backend_xid = xmax AND name = $1`, key).Scan(&ended)
	}
	return admin, s
}

func postgres(t *testing.T) driver.Connector {
	config, err := pgx.ParseConfig(realserver.Postgres(t).DSN())
	must(t, err)
	return stdlib.GetConnector(*config)
}

func sqlServer(t *testing.T, connector driver.Connector, schema string) (*sql.DB, server) {
	open := func(connector driver.Connector) *sql.DB {
		db := sql.OpenDB(connector)
		t.Cleanup(func() { db.Close() })
		return db
	}
	admin := open(connector)
	_, err := admin.Exec(schema)
	must(t, err)
	return admin, server{connect: func(file string, w *wire) client {
		db := open(connector)
		if w != nil {
			db = open(sqlWire{connector, w})
		}
		return func(s settings) do {
			if file == "inrow" {
				return inrowFile(file, inrow.Lock{DB: db, Key: s.Key, Wait: s.Wait})
			}
			return intableFile(file, intable.Lock{DB: db, Key: s.Key, TTL: s.TTL, Wait: s.Wait, Poll: s.Poll})
		}
	}}
}

// sqlWire sends statements through a wire.
type sqlWire struct {
	driver.Connector
	w *wire
}

func (s sqlWire) Connect(ctx context.Context) (driver.Conn, error) {
	conn, err := s.Connector.Connect(ctx)
	return sqlConn{conn, s.w}, err
}

type sqlConn struct {
	driver.Conn
	w *wire
}

// send records a statement by its first word and its arguments.
func (c sqlConn) send(
	ctx context.Context, query string, args []driver.NamedValue, run func() (string, error),
) (err error) {
	words := []any{strings.Fields(query)[0]}
	for _, arg := range args {
		words = append(words, arg.Value)
	}
	if strings.HasSuffix(query, "NOWAIT") {
		words = append(words, "NOWAIT")
	}
	gaveUp := c.w.exchange(ctx, c.w.words(words...), func() (reply string) {
		if reply, err = run(); err == nil {
			return reply
		}
		if pg, ok := errors.AsType[*pgconn.PgError](err); ok {
			return "SQLSTATE " + pg.Code
		}
		return "error"
	})
	return cmp.Or(gaveUp, err)
}

func (c sqlConn) ExecContext(
	ctx context.Context, query string, args []driver.NamedValue,
) (result driver.Result, err error) {
	err = c.send(ctx, query, args, func() (string, error) {
		if result, err = c.Conn.(driver.ExecerContext).ExecContext(ctx, query, args); err != nil {
			return "", err
		}
		n, err := result.RowsAffected()
		if n == 1 {
			return "1 row", err
		}
		return fmt.Sprint(n, " rows"), err
	})
	return result, err
}

// QueryContext serves the only query of the locks, which returns a token or no row.
func (c sqlConn) QueryContext(ctx context.Context, query string, args []driver.NamedValue) (driver.Rows, error) {
	row := make([]driver.Value, 1)
	err := c.send(ctx, query, args, func() (string, error) {
		rows, err := c.Conn.(driver.QueryerContext).QueryContext(ctx, query, args)
		if err != nil {
			return "", err
		}
		defer rows.Close()
		if err = rows.Next(row); err == io.EOF {
			return "no row", nil
		}
		return fmt.Sprint("token ", row[0]), err
	})
	return &tokenRow{row[0]}, err
}

type tokenRow struct{ token driver.Value }

func (*tokenRow) Columns() []string { return []string{"token"} }
func (*tokenRow) Close() error      { return nil }

func (r *tokenRow) Next(row []driver.Value) error {
	if r.token == nil {
		return io.EOF
	}
	row[0], r.token = r.token, nil
	return nil
}

func (c sqlConn) BeginTx(ctx context.Context, options driver.TxOptions) (tx driver.Tx, err error) {
	begin := "BEGIN"
	if level := sql.IsolationLevel(options.Isolation); level != sql.LevelDefault {
		begin += " ISOLATION LEVEL " + strings.ToUpper(level.String())
	}
	err = c.send(ctx, begin, nil, func() (string, error) {
		tx, err = c.Conn.(driver.ConnBeginTx).BeginTx(ctx, options)
		return "OK", err
	})
	return sqlTx{tx, c}, err
}

type sqlTx struct {
	driver.Tx
	c sqlConn
}

func (tx sqlTx) Rollback() error {
	return tx.c.send(context.Background(), "ROLLBACK", nil, func() (string, error) { return "OK", tx.Tx.Rollback() })
}

func TestInRow_workCreatesIndexConcurrently(t *testing.T) {
	t.Parallel()
	db, _ := rowServer(t)
	_, err := db.Exec("CREATE TABLE orders (id int)")
	must(t, err)
	for _, wait := range []time.Duration{0, patience} {
		ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
		defer cancel()
		lock := inrow.Lock{DB: db, Key: `it's a \ 迁移`, Wait: wait}
		must(t, lock.Do(ctx, func(ctx context.Context) error {
			_, err := db.ExecContext(ctx, "CREATE INDEX CONCURRENTLY ON orders (id)")
			return err
		}))
	}
}
