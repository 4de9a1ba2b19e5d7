// Package pinned runs locks that last as long as one database connection: row
// locks and session locks. A [Protocol] supplies the statements; this package
// waits, gives up, checks the connection and releases.
package pinned

import (
	"cmp"
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// ErrRetry means that an attempt ended without a decision and can be retried.
var ErrRetry = errors.New("the attempt was interrupted")

// ErrRowMissing means that the locking statement did not find the row that the attempt had just
// inserted. It is also ErrRetry, because an operator may have deleted the row.
var ErrRowMissing = fmt.Errorf("%w: FOR UPDATE does not find the lock's row; under row security, the table needs an UPDATE policy", ErrRetry)

// ErrTableLocked means that a lock on the whole table, as during a schema change, kept
// an attempt from finding out whether the key is held.
var ErrTableLocked = errors.New("the lock's table is locked by another session")

// Protocol is one kind of lock. The caller limits its requests through ctx.
type Protocol interface {
	// Begin pins a connection for one attempt, which waits for the holder for up to
	// wait; zero means not at all. It locks nothing.
	Begin(ctx context.Context, key string, wait time.Duration) (Session, error)
}

// Session is one attempt, and then its grant. Its methods never run concurrently.
type Session interface {
	// Conn returns the pinned connection.
	Conn() *sql.Conn
	// Lock takes the lock or returns lock.ErrHeld. It appends tag, an SQL comment,
	// to every statement that may wait.
	Lock(ctx context.Context, tag string) error
	// Owner returns the identity of the grant. It is called once, after Lock.
	Owner() string
	// Check returns an error unless the session still has the lock.
	Check(ctx context.Context) error
	// Unlock releases the lock.
	Unlock(ctx context.Context) error
	// Undo reverts everything that Begin and Lock may have done.
	Undo(ctx context.Context) error
	// ReturnConn returns the connection to its pool after Unlock or Undo.
	ReturnConn(ctx context.Context)
}

// Config contains the settings of a [Locker]; see rowlock.MutexConfig.
type Config struct {
	// Name begins every error message.
	Name                              string
	Dialect                           dialect.Dialect
	Clock                             clock.Clock
	CheckEvery, RequestTimeout, Slice time.Duration
	// Server is checked before the first attempt. New fills in its DB, Dialect, MaxIdle and OnLimits.
	Server sqlengine.Server
	// InTransaction, if not nil, reports whether the next lock is held in an open transaction.
	InTransaction func() bool
	// TryFirst makes Acquire start with an attempt that does not wait.
	TryFirst bool
	// Warning, if not nil, returns a problem that every call should report, or nil.
	Warning func() error
}

// Locker implements lock.Locker for a [Protocol].
type Locker struct {
	db          *sql.DB
	protocol    Protocol
	cfg         Config
	keeper      *lifecycle.Keeper
	tags        tags
	preflightOK atomic.Bool                                 // see simulatePreflight
	limits      atomic.Pointer[sqlengine.TransactionLimits] // set by the server check
	wrote       atomic.Bool                                 // see NoteWrite
	extraConn   clock.Signal                                // see serialized
}

// New returns a Locker and sends nothing. A bad setting is lock.ErrInvalid.
func New(db *sql.DB, p Protocol, cfg Config) (*Locker, error) {
	if err := cfg.check(db); err != nil {
		return nil, fmt.Errorf("%s: %w: %w", cfg.Name, lock.ErrInvalid, err)
	}
	cfg.Clock = clock.Or(cfg.Clock)
	cfg.CheckEvery = cmp.Or(cfg.CheckEvery, time.Second)
	cfg.RequestTimeout = cmp.Or(cfg.RequestTimeout, 3*time.Second)
	cfg.Slice = cmp.Or(cfg.Slice, time.Second)
	if cfg.Dialect.Kind() == dialect.KindMySQL { // it counts whole seconds
		cfg.Slice = (cfg.Slice + time.Second - 1).Truncate(time.Second)
	}
	cfg.Server.DB, cfg.Server.Dialect, cfg.Server.MaxIdle = db, cfg.Dialect, cfg.CheckEvery+cfg.RequestTimeout
	l := &Locker{db: db, protocol: p, cfg: cfg, keeper: lifecycle.NewKeeper(cfg.Name, cfg.Clock), extraConn: cfg.Clock.NewSignal()}
	l.cfg.Server.OnLimits = func(limits sqlengine.TransactionLimits) { l.limits.Store(&limits) }
	cfg.Server.Table.Attach(cfg.Server, l.keeper, cfg.Clock)
	l.keeper.SetCheck(l.checkServer)
	l.preflightOK.Store(cfg.Server.Preflight == nil || !clock.Simulated(cfg.Clock))
	l.extraConn.Notify()
	return l, nil
}

func (c Config) check(db *sql.DB) error {
	switch {
	case db == nil:
		return errors.New("no database")
	case c.Dialect.Kind() == "":
		return errors.New("no dialect given")
	case c.Dialect.Kind() == dialect.KindSQLite:
		return fmt.Errorf("%w: SQLite can only lock the whole database: use sqllock", errors.ErrUnsupported)
	case c.CheckEvery < 0 || c.RequestTimeout < 0 || c.Slice < 0:
		return fmt.Errorf("CheckEvery %v, RequestTimeout %v and Slice %v must not be negative",
			c.CheckEvery, c.RequestTimeout, c.Slice)
	}
	return nil
}

// Ping reaches the server and, until that has passed once, checks its settings.
func (l *Locker) Ping(ctx context.Context) error {
	err := sqlengine.ExplainFullPool(l.db, l.db.PingContext(ctx))
	if err == nil {
		l.keeper.Reached()
		err = l.ready(ctx)
	}
	return lifecycle.Wrapf(err, "%s", l.cfg.Name)
}

// ready returns nil once the server has passed all checks. No attempt may come earlier, because
// a lease's deadline depends on the server's settings.
func (l *Locker) ready(ctx context.Context) error {
	if err := l.keeper.CheckServer(ctx); err != nil {
		return err
	}
	if err := l.simulatePreflight(ctx); err != nil {
		return err
	}
	if refusal := l.transactionLimits().Refusal; refusal != nil {
		return lifecycle.Also(lock.ErrUnsafeServer, refusal)
	}
	return nil
}

// NoteWrite records that the server has accepted a write of the caller's.
func (l *Locker) NoteWrite() {
	l.keeper.Reached()
	l.wrote.Store(true)
}

// checkServer implements lifecycle.Check. A server that has turned read-only after a
// write is in a switchover, so a waiter retries.
func (l *Locker) checkServer(ctx context.Context) (lifecycle.Verdict, error) {
	v, err := l.cfg.Server.Check(l.cfg.Clock, l.cfg.RequestTimeout)(ctx)
	if l.wrote.Load() && errors.Is(v.Refusal, sqlengine.ErrReadOnly) {
		return lifecycle.Verdict{}, v.Refusal
	}
	return v, err
}

// Close ends all waits and leases. It leaves the pool open.
func (l *Locker) Close() error { return l.keeper.Close() }

// Operate runs an operator's request about key within the request timeout.
func (l *Locker) Operate(ctx context.Context, verb, key string, request func(context.Context) error) error {
	ctx, cancel := l.withTimeout(ctx)
	defer cancel()
	err := sqlengine.CheckName("key", key)
	if err == nil {
		err = l.cfg.Server.Table.Pin(ctx)
	}
	if err == nil {
		err = sqlengine.ExplainFullPool(l.db, request(ctx))
	}
	return l.keeper.Describe(verb, key, err)
}

// simulatePreflight runs the only part of the check that a simulated server gets, until it has passed once.
func (l *Locker) simulatePreflight(ctx context.Context) error {
	if l.preflightOK.Load() {
		return nil
	}
	return l.serialized(ctx, func(ctx context.Context) (err error) {
		if !l.preflightOK.Load() {
			err = sqlengine.ExplainFullPool(l.db, l.cfg.Server.Preflight(ctx, context.WithCancel))
			l.preflightOK.Store(err == nil)
		}
		return err
	})
}

// serialized runs requests that need extra connections one at a time, so that a hundred
// waiters giving up together do not open a hundred more.
func (l *Locker) serialized(ctx context.Context, request func(context.Context) error) error {
	ctx, cancel := l.withTimeout(ctx)
	defer cancel()
	if err := l.extraConn.Wait(ctx, clock.NoLimit); err != nil {
		return err
	}
	defer l.extraConn.Notify()
	return request(ctx)
}

func (l *Locker) withTimeout(ctx context.Context) (context.Context, context.CancelFunc) {
	return l.cfg.Clock.WithTimeout(ctx, l.cfg.RequestTimeout)
}

// end sends a session's last request, whatever happens to ctx. It closes the
// connection if that fails or reuse is false; the server then frees the lock.
func (l *Locker) end(ctx context.Context, s Session, last func(context.Context) error, reuse bool) error {
	ctx, cancel := l.withTimeout(context.WithoutCancel(ctx))
	defer cancel()
	err := last(ctx)
	if err == nil && reuse {
		s.ReturnConn(ctx)
	} else {
		sqlengine.Discard(s.Conn())
	}
	return err
}

// unanswered reports whether a request that failed with err may have taken effect.
// driver.ErrBadConn should mean that nothing was sent, but pgx also returns it for a
// COMMIT whose answer was lost.
func (l *Locker) unanswered(err error) bool {
	if errors.Is(err, driver.ErrBadConn) {
		return l.cfg.Dialect.Kind() == dialect.KindPostgres
	}
	return l.cfg.Dialect.Class(err) == dialect.Unknown &&
		!errors.Is(err, lock.ErrHeld) && !errors.Is(err, lock.ErrNotHeld) && !errors.Is(err, sql.ErrConnDone)
}
