package rowserver

import (
	"database/sql"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

const refused = "refused"

// conversation is what a program sends, in order, with PostgreSQL's answers. Where it has "refused", only the
// stand-in gets the statement.
var conversation = []struct {
	statement string
	args      []any
	want      string
}{
	{"CREATE TABLE lockstep_rows (name text PRIMARY KEY);", nil, "0 rows"},
	{"CREATE TABLE lockstep_rows (name text PRIMARY KEY)", nil, refused},
	{"SELECT count(*) FROM lockstep_rows", nil, "count: int64 0"},
	{"SELECT * FROM t", nil, "42P01"},
	{`CREATE TABLE t (id bigserial PRIMARY KEY, Name varchar(5) UNIQUE, n smallint NOT NULL, big bigint,
		price numeric(6,2), ok boolean DEFAULT false, at timestamptz DEFAULT now())`, nil, "0 rows"},
	{"INSERT INTO t (name, n, big, price) VALUES ($1, $2, $3, $4)", []any{"mug", 5, 1 << 40, 12}, "1 rows"},
	{"INSERT INTO t (n, name, price, ok, at) VALUES ($2, $1, 0.5, $3, $4)", []any{"é';", 7, true, nil}, "1 rows"},
	{"INSERT INTO t (name, n) VALUES ($1, 1)", []any{"mug"}, "23505"},
	{"INSERT INTO t (name, n) VALUES ('x', $1)", []any{nil}, "23502"},
	{"INSERT INTO t (name, n) VALUES ($1, 1)", []any{"too long"}, refused},
	{"SELECT id, NAME, big, price, ok FROM t ORDER BY id", nil, "id name big price ok: " +
		"int64 1, string mug, int64 1099511627776, string 12.00, bool false; int64 2, string é';, <nil> <nil>, string 0.50, bool true"},
	{"SELECT sum(n), sum(big), sum(price), max(price) AS top, count(DISTINCT n), coalesce(sum(big), 0) + 1 FROM t", nil,
		"sum sum sum top count ?column?: int64 12, string 1099511627776, string 12.50, string 12.00, int64 2, string 1099511627777"},
	{"SELECT coalesce(sum(price), 0), sum(price) FROM t WHERE id = $1", []any{9}, "coalesce sum: string 0, <nil> <nil>"},
	{"SELECT price + 1, price - 0.125, t.n, 'a', n > $1 FROM t WHERE id IN ($2, $3)", []any{4, 1, 9},
		"?column? ?column? n ?column? ?column?: string 13.00, string 11.875, int64 5, string a, bool true"},
	{"UPDATE t SET n = n - $1 WHERE name = $2 AND n >= $1", []any{3, "mug"}, "1 rows"},
	{"UPDATE t SET n = n - $1 WHERE name = $2 AND n >= $1", []any{3, "mug"}, "0 rows"},
	{"UPDATE t SET price = price + $1 WHERE ok = $2", []any{2, true}, "1 rows"},
	{"SELECT n, price FROM t WHERE ok FOR UPDATE", nil, "n price: int64 7, string 2.50"},
	{"DELETE FROM t WHERE name = $1", []any{nil}, "0 rows"},
	{"DELETE FROM t WHERE name = $1", []any{"MUG"}, "0 rows"},

	// PostgreSQL or pgx would fail, or would convert the argument.
	{"SELECT $1", []any{1}, refused},
	{"SELECT n + $1 FROM t", []any{32767}, refused},
	{"SELECT id FROM t WHERE n = $1", []any{1 << 20}, refused},
	{"SELECT id FROM t WHERE n = -$1", []any{1}, refused},
	{"SELECT id FROM t WHERE $1 IS NULL", []any{1}, refused},
	{"SELECT id FROM t WHERE n = $1", []any{"5"}, refused},
	{"SELECT id FROM t WHERE n = $1", []any{1, 2}, refused},
	{"SELECT id FROM t WHERE n = $2", []any{1, 2}, refused},
	{"SELECT id FROM t WHERE n = ?", []any{1}, refused},
	{"SELECT id FROM t WHERE n = $n", []any{1}, refused},
	{"SELECT id FROM t WHERE name = $1", []any{"a\x00"}, refused},
	{"SELECT id FROM t ORDER BY id LIMIT $1", []any{1}, refused},
	{"UPDATE t SET name = $1 WHERE id = 1", []any{5}, refused},
	{"UPDATE t SET name = $1 WHERE name = $1", []any{"mug"}, refused},
	{"UPDATE t SET price = $1", []any{1.5}, refused},
	{"UPDATE t SET at = $1", []any{time.Time{}}, refused},
	{"SELECT at FROM t", nil, refused},
	{"CREATE INDEX ON t (n)", nil, refused},
	{"DELETE FROM t # WHERE id = 1", nil, refused},
	{"SELECT id FROM t WHERE n ＝ 7", nil, refused},
	{"UPDATE t SET name = '\xff' WHERE id = 1", nil, refused},
	{"SELECT count(*) FROM pg_locks", nil, refused},
	{"SELECT last_value FROM t_id_seq", nil, refused},
	{"DELETE FROM t -- one\rWHERE id = 1", nil, refused},
	{"SELECT sum(big) / 2 FROM t", nil, refused},
	{"SELECT n notnull FROM t", nil, refused},
	{"SELECT n year FROM t", nil, refused},
	{"SELECT n AS Ä FROM t", nil, refused},
	{"SELECT\u00a0n FROM t", nil, refused},
	{`SELECT n AS "" FROM t`, nil, refused},
	{"SELECT n AS " + strings.Repeat("a", 64) + " FROM t", nil, refused},
	{"SELECT n FROM t WHERE id = $1AND n = 7", []any{2}, refused},
	{"SELECT count(*) AS \"数\" -- 数\r\nFROM t /* 数 */", nil, "数: int64 2"},
	{"SELECT " + strings.Repeat("(", 500_000) + "1", nil, refused},
	{"SELECT " + strings.Repeat("(", 33) + "1" + strings.Repeat(")", 33), nil, refused},
	{"INSERT INTO lockstep_rows (name) VALUES ($1) ON CONFLICT (name) DO NOTHING", []any{"a\x00"}, refused},
	{"SELECT count(*) FROM t WHERE name = '#' -- #", nil, "count: int64 0"},

	{"BEGIN", nil, "0 rows"},
	{"DELETE FROM t WHERE id = $1", []any{1}, "1 rows"},
	{"SELECT * FROM missing", nil, "42P01"},
	{"SELECT 1", nil, "25P02"},
	{"ROLLBACK", nil, "0 rows"},
	{"BEGIN", nil, "0 rows"},
	{"SELECT * FROM missing", nil, "42P01"},
	{"COMMIT", nil, "0 rows"},
	{"BEGIN", nil, "0 rows"},
	{"CREATE TABLE u (id int PRIMARY KEY)", nil, refused},
	{"ROLLBACK", nil, "0 rows"},
	{"SELECT count(*) FROM t", nil, "count: int64 2"},
	{"SELECT * FROM u", nil, "42P01"},
}

func TestServer_answers(t *testing.T) {
	t.Run("stand-in", func(t *testing.T) { converse(t, sql.OpenDB(New()), true) })
	t.Run("postgres", func(t *testing.T) {
		db, err := sql.Open("pgx", realserver.Postgres(t).DSN())
		wantErr(t, err, nil)
		converse(t, db, false)
	})
}

func TestServer_pool(t *testing.T) {
	t.Run("stand-in", func(t *testing.T) { misusePool(t, sql.OpenDB(New())) })
	t.Run("postgres", func(t *testing.T) {
		db, err := sql.Open("pgx", realserver.Postgres(t).DSN())
		wantErr(t, err, nil)
		misusePool(t, db)
	})
}

// misusePool leaves a transaction open in the pool, and then sends a statement between the rows of a query.
func misusePool(t *testing.T, db *sql.DB) {
	defer db.Close()
	for _, statement := range []string{"CREATE TABLE t (id int PRIMARY KEY)", "BEGIN", "INSERT INTO t VALUES (1)", "ROLLBACK"} {
		_, err := db.ExecContext(t.Context(), statement)
		wantErr(t, err, nil)
	}
	tx, err := db.BeginTx(t.Context(), nil)
	wantErr(t, err, nil)
	defer func() { _ = tx.Rollback() }() // pgx may have closed the connection
	rows, err := tx.QueryContext(t.Context(), "SELECT id FROM t")
	wantErr(t, err, nil)
	defer rows.Close()
	if !rows.Next() {
		t.Fatal("the INSERT has joined the transaction that was left in the pool")
	}
	if _, err := tx.ExecContext(t.Context(), "DELETE FROM t"); err == nil {
		t.Error("a statement ran while rows were open")
	}
}

func converse(t *testing.T, db *sql.DB, isStandIn bool) {
	defer db.Close()
	conn, err := db.Conn(t.Context())
	wantErr(t, err, nil)
	defer conn.Close()
	for _, c := range conversation {
		if c.want == refused && !isStandIn {
			continue
		}
		got, err := answer(t, conn, c.statement, c.args)
		if errors.Is(err, errors.ErrUnsupported) {
			got = refused
		} else if err != nil {
			got = sqlState(err)
		}
		if got != c.want {
			t.Errorf("%s %v\n got %s (%v)\nwant %s", c.statement, c.args, got, err, c.want)
		}
	}
}

// answer returns the columns and typed values of a query, or else the number of changed rows.
func answer(t *testing.T, conn *sql.Conn, statement string, args []any) (string, error) {
	if !strings.HasPrefix(statement, "SELECT") {
		result, err := conn.ExecContext(t.Context(), statement, args...)
		if err != nil {
			return "", err
		}
		n, err := result.RowsAffected()
		return fmt.Sprint(n, " rows"), err
	}
	rows, err := conn.QueryContext(t.Context(), statement, args...)
	if err != nil {
		return "", err
	}
	defer rows.Close()
	columns, err := rows.Columns()
	wantErr(t, err, nil)
	var lines []string
	for rows.Next() {
		values, texts := make([]any, len(columns)), make([]string, len(columns))
		for i := range values {
			values[i] = new(any)
		}
		wantErr(t, rows.Scan(values...), nil)
		for i, v := range values {
			texts[i] = fmt.Sprintf("%T %[1]v", *v.(*any))
		}
		lines = append(lines, strings.Join(texts, ", "))
	}
	return strings.Join(columns, " ") + ": " + strings.Join(lines, "; "), rows.Err()
}

// sqlState returns PostgreSQL's code for an error, the text of any other error, or "" for nil.
func sqlState(err error) string {
	if e, ok := errors.AsType[*pgconn.PgError](err); ok {
		return e.Code
	}
	if err != nil {
		return err.Error()
	}
	return ""
}
