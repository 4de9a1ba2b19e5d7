package sqlengine_test

import (
	"context"
	"database/sql"
	"strings"
	"sync"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/pinned/pinnedtest"
	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
)

// demote makes PostgreSQL read-only as a switchover does, until undo or the end of the test.
func (w *world) demote() (undo func()) {
	set := func(value string) {
		w.exec("ALTER SYSTEM SET default_transaction_read_only = " + value)
		w.exec("SELECT pg_reload_conf()")
		// The server signals all sessions before it starts one with the new value.
		fresh := w.pool("")
		fresh.SetMaxIdleConns(0)
		for got := ""; got != value; {
			must(w, fresh.QueryRow("SHOW default_transaction_read_only").Scan(&got))
		}
	}
	undo = sync.OnceFunc(func() { set("off") })
	w.Cleanup(undo)
	set("on")
	return undo
}

func demotion(w *world) {
	for _, kind := range []string{row, session, xact} {
		w.checkEvery, w.slice = 10*time.Millisecond, time.Hour
		holder := w.locker(kind, w.b.DB)
		lease := w.take(holder)
		waiter := w.acquire(w.locker(kind, w.b.DB))
		w.until("SELECT count(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock' AND now() - query_start > '100 ms'")

		undo := w.demote()
		select {
		case <-lease.Done():
		case <-w.within(patience).Done():
			w.Fatalf("%s: the holder keeps its lease on the old primary", kind)
		}
		waiter.waiting("read-only")
		_, err := holder.TryAcquire(w.Context(), w.key)
		w.wantNotHeld(kind, err)
		if kind != row {
			w.want(kind, w.locker(kind, w.b.DB).Ping(w.Context()), lock.ErrUnsafeServer)
		}

		undo()
		waiter.granted()
	}
}

// The role may not read pg_settings, while the superuser with a read-only connection may.
func readOnlyRole(w *world) {
	w.execAndUndo("REVOKE SELECT ON pg_settings FROM PUBLIC", "GRANT SELECT ON pg_settings TO PUBLIC")
	w.checkEvery = time.Millisecond
	w.exec("CREATE USER reader; ALTER ROLE reader SET default_transaction_read_only = on")
	asRole := w.dial(strings.Replace(w.b.Server.DSN(), "postgres@", "reader@", 1))
	for _, db := range []*sql.DB{asRole, w.pool("&default_transaction_read_only=on")} {
		for _, kind := range []string{session, xact} {
			l := w.locker(kind, db)
			observer, checked := pinnedtest.Await(lock.EventRenewed)
			lease, err := l.TryAcquire(w.Context(), w.key, observer)
			must(w, err)
			select {
			case <-checked:
			case <-lease.Done():
			}
			_, err = l.TryAcquire(w.Context(), w.key)
			w.want(kind, err, lock.ErrHeld)
			must(w, lease.Release(w.Context()))
		}
	}
}

// The uses follow each other faster than the checks would.
func demotionBetweenUses(w *world) {
	w.checkEvery = time.Second
	lease := w.take(w.locker(row, w.b.DB))
	w.demote()
	ctx := w.within(patience)
	var err error
	for err == nil {
		err = rowlock.InLease(ctx, lease, func(context.Context, *rowlock.Tx) error { return nil })
	}
	w.want("InLease", err, lock.ErrNotHeld, lock.ErrSessionExpired)
}

// staleConnections is more than any locker keeps by default.
const staleConnections = 12

// goStale fills db with idle connections that refuse writes, as those to a demoted primary do.
func (w *world) goStale(db *sql.DB) {
	db.SetMaxIdleConns(2 * staleConnections)
	statement := "SET SESSION TRANSACTION READ ONLY"
	if w.postgres() {
		statement = "SET default_transaction_read_only = on"
	}
	for range staleConnections {
		conn, err := db.Conn(w.Context())
		must(w, err)
		defer conn.Close()
		_, err = conn.ExecContext(w.Context(), statement)
		must(w, err)
	}
}

func stalePool(w *world) {
	for _, kind := range []string{table, record, row} {
		db := w.pool("")
		l := w.locker(kind, db)
		w.goStale(db)
		lease, err := l.TryAcquire(w.Context(), w.key)
		must(w, err)
		if renewer, ok := lease.(lock.Renewer); ok {
			w.goStale(db)
			must(w, renewer.Renew(w.Context()))
		}
		w.goStale(db)
		must(w, lease.Release(w.Context()))
	}
}

func releaseWithoutPrimary(w *world) {
	for _, kind := range []string{table, record} {
		l := w.locker(kind, w.b.DB)
		lease := w.take(l)
		undo := w.demote()
		if err := lease.Release(w.Context()); !sqlengine.ReadOnly(err) {
			w.Errorf("%s: Release = %v, want a read-only refusal", kind, err)
		}
		undo()
		must(w, lease.Release(w.Context()))
		next, err := l.TryAcquire(w.Context(), w.key)
		must(w, err)
		must(w, next.Release(w.Context()))
	}
}

// Between a demotion and the promotion, pgx finds no host that it may connect to.
func noWritableHost(w *world) {
	for _, kind := range kinds {
		db := w.pool("&target_session_attrs=read-write")
		db.SetMaxIdleConns(0)
		l := w.locker(kind, db)
		must(w, l.Ping(w.Context()))
		undo := w.demote()
		waiter := w.acquire(l).waiting("read only connection")
		undo()
		waiter.granted()
	}
}
