package rowlock

import (
	"context"
	"database/sql"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/pinned"
	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// MutexConfig contains the settings of a [Mutex]. Only Dialect is required.
type MutexConfig struct {
	// Dialect is dialect.Postgres() or dialect.MySQL().
	Dialect dialect.Dialect

	// Table is the name of the table. Empty means "lockstep_rows". See sqllock.Config.Table
	// for its schema on PostgreSQL.
	Table string

	// Accept lists the risks of the server's settings that the mutex takes instead of refusing
	// the server: lock.RiskReplica and lock.RiskSeveralServers.
	Accept lock.Risk

	// Clock is the source of local time. Nil means the real one.
	Clock clock.Clock

	// CheckEvery is how often a holder checks its connection. It learns of a loss
	// within CheckEvery + RequestTimeout. The checks also keep the server from
	// ending the transaction as idle; a server whose idle timeout is below that sum
	// is refused. Zero means 1 s.
	CheckEvery time.Duration

	// RequestTimeout limits every request, and getting a connection. The wait for
	// the row may take Slice longer. Zero means 3 s.
	RequestTimeout time.Duration

	// Slice is how long one statement waits for the row before the waiter queues
	// again. MySQL rounds it up to whole seconds. Zero means 1 s.
	Slice time.Duration

	// NewOwner returns the identity of a grant. Nil means 26 characters with 128
	// random bits from crypto/rand.
	NewOwner func() string
}

// Mutex locks a row in a transaction that stays open for as long as the lock is
// held. It implements lock.Locker. Its leases need no renewal. They end with their
// connection, which a holder notices within [MutexConfig.CheckEvery], and have a deadline
// only under PostgreSQL's transaction_timeout: they end shortly before it. lock.WithTTL and
// lock.WithFixedLease are lock.ErrInvalid.
//
// There is no fencing token: a counter incremented in the transaction would roll back
// when the holder dies, and repeat its value. Write the protected data with [InLease]
// instead, so that it rolls back too.
//
// Each holder and each waiter occupies a connection, so give the mutex its own
// pool. A waiter that gives up briefly needs one more, to cancel its statement.
// PostgreSQL and InnoDB serve waiters roughly in order of arrival.
//
// On PostgreSQL a held lock keeps VACUUM from removing rows that died after it was
// taken. For long holds use package sessionlock or sqllock. CREATE INDEX CONCURRENTLY
// does not wait for a holder, except on the lock's table and on tables that the holder
// has written with [InLease].
//
// A holder loses its lease when the server becomes read-only, as in a switchover.
type Mutex struct {
	db     *DB
	table  *sqlengine.Table
	locker *pinned.Locker
}

// NewMutex returns a Mutex and sends nothing. A bad setting is lock.ErrInvalid; SQLite,
// which has no row locks, is errors.ErrUnsupported.
func NewMutex(db *sql.DB, cfg MutexConfig) (*Mutex, error) {
	rows, err := New(db, Config{
		Dialect: cfg.Dialect, Clock: cfg.Clock, RequestTimeout: cfg.RequestTimeout,
		ReadCommitted: cfg.Dialect.Kind() == dialect.KindPostgres,
	})
	if err != nil {
		return nil, err
	}
	name, err := sqlengine.TableName("rowlock", cfg.Dialect, cfg.Table, "lockstep_rows")
	if err != nil {
		return nil, err
	}
	table := sqlengine.NewTable(name)
	cfg.NewOwner = lock.Owners(cfg.NewOwner).New
	locker, err := pinned.New(db, newRowProtocol(rows, table, cfg.NewOwner), pinned.Config{
		Name: "rowlock", Dialect: cfg.Dialect, Clock: cfg.Clock,
		Server:        sqlengine.Server{Lock: sqlengine.RowLock, Table: table, Accept: cfg.Accept},
		InTransaction: func() bool { return true },
		CheckEvery:    cfg.CheckEvery, RequestTimeout: cfg.RequestTimeout, Slice: cfg.Slice,
	})
	if err != nil {
		return nil, err
	}
	return &Mutex{db: rows, table: table, locker: locker}, nil
}

// CreateSchema creates the table if it is missing. An existing MySQL table whose
// engine is not InnoDB is lock.ErrInvalid.
func (m *Mutex) CreateSchema(ctx context.Context) error {
	schema := m.db.schema().With(m.table.Configured(), "name {name} NOT NULL PRIMARY KEY")
	err := m.table.Describe(schema).Create(ctx)
	if err == nil {
		m.locker.NoteWrite()
	}
	return err
}

// Ping checks that the server answers. The first time, a setting that can give two holders is
// lock.ErrUnsafeServer; a MySQL table whose engine is not InnoDB is also lock.ErrInvalid. Until
// the mutex has reached the server once, Acquire does not wait for it to come up.
func (m *Mutex) Ping(ctx context.Context) error { return m.locker.Ping(ctx) }

// Acquire implements lock.Locker. The database does not announce a wait, so
// lock.EventWaiting comes once the locking statement has taken 100 ms.
func (m *Mutex) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return m.locker.Acquire(ctx, key, opts...)
}

// TryAcquire implements lock.Locker. A locked row is lock.ErrHeld and [ErrBusy]. A table
// that is locked as a whole, as by REINDEX or ALTER TABLE, gives another error.
func (m *Mutex) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return m.locker.TryAcquire(ctx, key, opts...)
}

// Close ends all waits with lock.ErrClosed and frees all held locks by rolling their
// transactions back. It leaves the database open, and may be called again.
func (m *Mutex) Close() error { return m.locker.Close() }
