package sqlfencing_test

import (
	"context"
	"database/sql"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/fencing"
	"github.com/lockstep-sim/lockstep/impl/fencing/sqlfencing"
	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

var must = sqltest.Must

func staleAfterSnapshot(t *testing.T, w *world) {
	if w.Kind() == dialect.KindSQLite {
		t.Skip("a reader keeps the successor from writing")
	}
	successor := w.resource(t)
	for i, level := range []sql.IsolationLevel{sql.LevelReadCommitted, sql.LevelRepeatableRead} {
		token := lock.Token(i + 1)
		tx, err := w.DB.BeginTx(t.Context(), &sql.TxOptions{Isolation: level})
		must(t, err)
		paused := sqlfencing.NewResource(sqlfencing.On(tx, w.Dialect), w.table("resource"))
		_, err = paused.Read(t.Context(), "x")
		must(t, err)
		must(t, successor.Write(t.Context(), "x", 20, token+1))

		err = paused.Write(t.Context(), "x", 30, token)
		if w.Dialect.Class(err) != dialect.Retry { // the database may refuse the write by itself
			wantErr(t, level.String(), err, fencing.ErrStale)
		}
		must(t, tx.Rollback())
	}
}

func rowAppears(t *testing.T, w *world) {
	r := w.resource(t)
	w.Tap.On("SELECT token", func(ctx context.Context, send func() error) error {
		wantErr(t, "Create", r.Create(ctx, "late", 0), nil)
		return send()
	})
	wantErr(t, "Write", r.Write(t.Context(), "late", 1, 5), sqlfencing.ErrNoRow)
}

func otherEngine(t *testing.T, w *world) {
	if w.Kind() != dialect.KindMySQL {
		t.Skip("only MySQL has engines")
	}
	conn, err := w.DB.Conn(t.Context())
	must(t, err)
	defer conn.Close()
	_, err = conn.ExecContext(t.Context(), "SET default_storage_engine = MyISAM")
	must(t, err)
	defer conn.ExecContext(t.Context(), "SET default_storage_engine = InnoDB")
	r := sqlfencing.NewResource(sqlfencing.On(conn, w.Dialect), "lockstep."+w.table("resource"))
	must(t, r.CreateSchema(t.Context()))
	w.Exec(t, "ALTER TABLE "+w.table("resource")+" ENGINE = MyISAM")
	wantErr(t, "CreateSchema", r.CreateSchema(t.Context()), lock.ErrInvalid)
}

func tokenFromDoTx(t *testing.T, w *world) {
	r := w.resource(t)
	locks, err := sqllock.New(w.DB, sqllock.Config{Dialect: w.Dialect, Table: w.table("locks")})
	must(t, err)
	must(t, locks.CreateSchema(t.Context()))
	fence := sqlfencing.Fence{Table: w.table("resource"), Key: "name", Token: "token"}
	begin := func(ctx context.Context) (*sql.Tx, error) { return w.DB.BeginTx(ctx, nil) }
	add := func(ctx context.Context, tx *sql.Tx) error {
		return fence.UpdateHeld(ctx, sqlfencing.On(tx, w.Dialect), "x", "value = value + ?", 1)
	}
	overtaken := func(ctx context.Context) (*sql.Tx, error) {
		w.Exec(t, "UPDATE "+w.table("locks")+" SET expires_ms = 0")
		must(t, lock.DoTx(t.Context(), locks, "x", begin, add))
		return begin(ctx)
	}
	wantErr(t, "DoTx", lock.DoTx(t.Context(), locks, "x", overtaken, add, lock.WithFixedLease(time.Hour)), fencing.ErrStale)
	wantErr(t, "without a lease", fence.UpdateHeld(t.Context(), w.rows, "x", "value = 0"), sqlfencing.ErrNoToken)
	wantValue(t, r, 11, 2)
}

func nestedLocks(t *testing.T, w *world) {
	r := w.resource(t)
	fence := sqlfencing.Fence{Table: w.table("resource"), Key: "name", Token: "token"}
	ctx := holding(t, t.Context(), "row", 3)
	ctx = holding(t, ctx, "no tokens", 0)
	ctx = holding(t, ctx, "inner", 900)

	must(t, fence.UpdateUnder(ctx, w.rows, "row", "x", "value = ?", 1))
	for _, name := range []string{"no tokens", "not held"} {
		wantErr(t, name, fence.UpdateUnder(ctx, w.rows, name, "x", "value = ?", 2), sqlfencing.ErrNoToken)
	}
	wantValue(t, r, 1, 3)

	err := fence.UpdateHeld(ctx, w.rows, "x", "value = ?", 2)
	if !errors.Is(err, lock.ErrInvalid) || !strings.Contains(err.Error(), "UpdateUnder") {
		t.Errorf("UpdateHeld = %v, want an error that names UpdateUnder", err)
	}
	wantErr(t, "RaiseHeld", fence.RaiseHeld(ctx, w.rows, "x"), lock.ErrInvalid)
	_, err = r.Read(ctx, "x")
	wantErr(t, "Read", err, lock.ErrInvalid)
	_, err = r.Peek(ctx, "x")
	must(t, err)
	wantValue(t, r, 1, 3)

	reentered := holding(t, holding(t, t.Context(), "row", 4), "row", 4)
	must(t, fence.UpdateHeld(reentered, w.rows, "x", "value = ?", 2))
	wantValue(t, r, 2, 4)
}

func trailingComment(t *testing.T, w *world) {
	r := w.resource(t)
	fence := sqlfencing.Fence{Table: w.table("resource"), Key: "name", Token: "token"}
	must(t, fence.Update(t.Context(), w.rows, "x", 10, "value = ? -- the fee", 1))
	wantErr(t, "a late write", fence.Update(t.Context(), w.rows, "x", 9, "value = ? -- the fee", 2), fencing.ErrStale)
	wantValue(t, r, 1, 10)
}

func withoutToken(t *testing.T, w *world) {
	r := w.resource(t)
	wantErr(t, "Write", r.Write(t.Context(), "x", 1, 0), sqlfencing.ErrNoToken)
	wantErr(t, "Add", r.Add(t.Context(), "x", 1, 0), sqlfencing.ErrNoToken)
	wantValue(t, r, 10, 0)
}

// A reads and loses its lease. B reads the same number, so only one of them may write.
func raiseShutsOut(t *testing.T, w *world) {
	r := w.resource(t)
	for _, token := range []lock.Token{1, 2, 2} {
		if value, err := r.Raise(t.Context(), "x", token); value != 10 || err != nil {
			t.Fatalf("Raise = %d, %v", value, err)
		}
	}
	wantErr(t, "A's write", r.Write(t.Context(), "x", 9, 1), fencing.ErrStale)
	_, err := r.Raise(t.Context(), "x", 1)
	wantErr(t, "A's second read", err, fencing.ErrStale)
	must(t, r.Write(t.Context(), "x", 9, 2))
	wantValue(t, r, 9, 2)
}

func readUnderOtherLock(t *testing.T, w *world) {
	r := w.resource(t)
	report := holding(t, t.Context(), "report", 200)
	for _, ctx := range []context.Context{report, holding(t, report, "no tokens", 0)} {
		_, err := r.Read(ctx, "x")
		if !errors.Is(err, lock.ErrInvalid) || !strings.Contains(err.Error(), "Raise") || !strings.Contains(err.Error(), "Peek") {
			t.Errorf("Read = %v, want an error that names Raise and Peek", err)
		}
	}
	_, err := r.Read(holding(t, t.Context(), "no tokens", 0), "x")
	must(t, err)
	must(t, r.Write(t.Context(), "x", 9, 1))
}

func markersInLiterals(t *testing.T, w *world) {
	const link = "https://shop.example/pay?id={now}"
	table, on := w.table("links"), sqlfencing.On(w.DB, w.Dialect)
	w.Exec(t, "CREATE TABLE "+table+" (id INTEGER PRIMARY KEY, a TEXT, b TEXT, token BIGINT NOT NULL)")
	for _, want := range []bool{true, false} {
		inserted, err := sqlfencing.InsertOnce(t.Context(), on, "INSERT INTO "+table+" VALUES (?, '"+link+"', '', 0) -- new?", 1)
		if inserted != want || err != nil {
			t.Fatalf("InsertOnce = %v, %v; want %v", inserted, err, want)
		}
	}
	fence := sqlfencing.Fence{Table: table, Key: "id", Token: "token"}
	must(t, fence.Update(t.Context(), on, 1, 1, "b = '"+link+"'"))
	var a, b string
	w.Scan(t, "SELECT a, b FROM "+table, nil, &a, &b)
	if a != link || b != link {
		t.Errorf("stored %q and %q, want %q", a, b, link)
	}
}

func raiseBeforeSelect(t *testing.T, w *world) {
	r := w.resource(t)
	fence := sqlfencing.Fence{Table: w.table("resource"), Key: "name", Token: "token"}
	must(t, fence.RaiseHeld(holding(t, t.Context(), "x", 2), w.rows, "x"))
	wantErr(t, "a late write", fence.Update(t.Context(), w.rows, "x", 1, "value = 9"), fencing.ErrStale)
	wantErr(t, "without a lease", fence.RaiseHeld(t.Context(), w.rows, "x"), sqlfencing.ErrNoToken)
	wantErr(t, "a missing row", fence.Raise(t.Context(), w.rows, "y", 2), sqlfencing.ErrNoRow)
	wantValue(t, r, 10, 2)
}

// tokenLease is a lease that never ends. Token 0 stands for none.
type tokenLease struct {
	lock.Lease
	key   string
	token lock.Token
}

func (l tokenLease) Key() string               { return l.key }
func (l tokenLease) Token() (lock.Token, bool) { return l.token, l.token != 0 }
func (tokenLease) OnEnd(func())                {}

func holding(t *testing.T, ctx context.Context, key string, token lock.Token) context.Context {
	ctx, stop := lock.WithLease(ctx, tokenLease{key: key, token: token})
	t.Cleanup(stop)
	return ctx
}
