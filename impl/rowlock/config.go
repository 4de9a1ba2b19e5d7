package rowlock

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// The errors of transactions that lock rows. Test for them with errors.Is; they are
// joined with the database's own error.
var (
	// ErrBusy means that NOWAIT found the row locked by another transaction.
	ErrBusy = errors.New("row is locked")

	// ErrWaitTimeout means that the row was still locked at the end of a bounded wait.
	ErrWaitTimeout = errors.New("lock wait timed out")

	// ErrAborted means that an earlier error or statement has ended the transaction.
	ErrAborted = errors.New("transaction aborted by an earlier error")

	// ErrNoRow means that the row to be locked does not exist.
	ErrNoRow = errors.New("no such row")
)

// Config contains the settings of a [DB]. Only Dialect is required.
type Config struct {
	// Dialect is dialect.SQLite(), dialect.Postgres() or dialect.MySQL().
	Dialect dialect.Dialect

	// Clock times the pauses between tries. Nil means the real one.
	Clock clock.Clock

	// Tries limits how often a transaction runs if deadlocks or serialization failures roll
	// it back. Zero means 5.
	Tries int

	// RequestTimeout limits the statements that are sent even after the caller's context
	// has ended, such as ROLLBACK. Zero means 3 s.
	RequestTimeout time.Duration

	// Rand returns a number in [0, 1) for the jitter of the pauses. Nil means math/rand/v2.
	Rand func() float64

	// ReadCommitted runs transactions at READ COMMITTED instead of the connection's
	// level. Set it if a locked row protects other rows. At REPEATABLE READ,
	// PostgreSQL takes its snapshot before it waits for the row, so later reads miss
	// the previous holder's writes. SQLite ignores it.
	ReadCommitted bool
}

// The pauses after a deadlock are long enough for another short transaction to end.
const pauseMin, pauseMax = 2 * time.Millisecond, 100 * time.Millisecond

// DB runs transactions that lock rows. It is safe for concurrent use.
type DB struct {
	db  *sql.DB
	cfg Config
	// autocommits is set once single statements are known to commit.
	autocommits *atomic.Bool
}

// New returns a DB and sends nothing. A bad setting is lock.ErrInvalid.
func New(db *sql.DB, cfg Config) (*DB, error) {
	switch {
	case db == nil:
		return nil, fmt.Errorf("rowlock: %w: no database", lock.ErrInvalid)
	case cfg.Dialect.Kind() == "":
		return nil, fmt.Errorf("rowlock: %w: no dialect given", lock.ErrInvalid)
	case cfg.Tries < 0 || cfg.RequestTimeout < 0:
		return nil, fmt.Errorf("rowlock: %w: Tries %d and RequestTimeout %v must not be negative",
			lock.ErrInvalid, cfg.Tries, cfg.RequestTimeout)
	}
	cfg.Clock = clock.Or(cfg.Clock)
	cfg.Tries = cmp.Or(cfg.Tries, 5)
	cfg.RequestTimeout = cmp.Or(cfg.RequestTimeout, 3*time.Second)
	d := &DB{db: db, cfg: cfg, autocommits: new(atomic.Bool)}
	d.autocommits.Store(cfg.Dialect.Kind() != dialect.KindMySQL || clock.Simulated(cfg.Clock))
	return d, nil
}

// Dialect returns the dialect of the database.
func (d *DB) Dialect() dialect.Dialect { return d.cfg.Dialect }

// Exec runs one statement in its own transaction, and returns how many rows it changed.
// The notation is that of [Tx], without {lock}. On MySQL the first call checks
// autocommit; if it is off, the error is lock.ErrUnsafeServer.
func (d *DB) Exec(ctx context.Context, statement string, args ...any) (changed int64, err error) {
	if err := d.requireAutocommit(ctx); err != nil {
		return 0, err
	}
	pool := sqlengine.Pool{DB: d.db}
	statement = sqlengine.Rewrite(d.cfg.Dialect, statement, nil, args)
	r, err := pool.Exec(ctx, statement, args...) // the caller's statement, in no transaction
	return sqlengine.Changed(r, err)
}

func (d *DB) requireAutocommit(ctx context.Context) error {
	if d.autocommits.Load() {
		return nil
	}
	var on bool
	if err := d.One(ctx, "SELECT @@autocommit", nil, &on); err != nil {
		return err
	}
	if !on {
		return fmt.Errorf("%w: autocommit is OFF: %w", lock.ErrUnsafeServer, sqlengine.ErrAutocommit)
	}
	d.autocommits.Store(true)
	return nil
}

// One reads the first row of the result, or returns [ErrNoRow].
func (d *DB) One(ctx context.Context, query string, args []any, dest ...any) error {
	err := d.db.QueryRowContext(ctx, sqlengine.Rewrite(d.cfg.Dialect, query, nil, args), args...).Scan(dest...)
	if errors.Is(err, sql.ErrNoRows) {
		return ErrNoRow
	}
	return err
}

// detached returns the context for a request that the caller must not cut short.
func (d *DB) detached(ctx context.Context) (context.Context, context.CancelFunc) {
	return d.cfg.Clock.WithTimeout(context.WithoutCancel(ctx), d.cfg.RequestTimeout)
}
