package rowlock

import (
	"context"
	"database/sql"
	"sync/atomic"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// RecordConfig contains the settings of a [Record]. Only Dialect is required. The fields
// mean the same as in sqllock.Config.
type RecordConfig struct {
	Dialect dialect.Dialect
	// Table names the table. The lock uses a second one with the suffix "_holds". Empty
	// means "lockstep_records".
	Table            string
	Accept           lock.Risk
	Clock            clock.Clock
	TTL              time.Duration
	RenewEvery       time.Duration
	NoRenew          bool
	RequestTimeout   time.Duration
	PollMin, PollMax time.Duration
	Rand             func() float64
	NewOwner         func() string
}

// Record is the classic lock record: a transaction locks the lock's row with SELECT …
// FOR UPDATE, checks the owner, writes the new owner and commits. The stored owner is the
// lock; the row lock only protects the update. So the lock is a lease, and a release is
// another write.
//
// It is reentrant: with lock.WithOwner, the current owner acquires it again at once. Each
// grant has a row in a second table, and the lock is free when the last one is released.
// An owner must identify one flow of control. With the name of a service or a machine,
// two of its goroutines would both get in.
//
// It implements lock.Locker. Acquire and release are transactions of several statements.
// Package sqllock needs one statement for each, and is the better choice without
// re-entry. A client that is cut off during such a transaction blocks the key for one
// RequestTimeout.
type Record struct {
	engine   sqlengine.Admin
	protocol recordProtocol
}

// NewRecord returns a Record and sends nothing. A bad setting is lock.ErrInvalid.
func NewRecord(db *sql.DB, cfg RecordConfig) (*Record, error) {
	rows, err := New(db, Config{
		Dialect: cfg.Dialect, Clock: cfg.Clock, RequestTimeout: cfg.RequestTimeout, Rand: cfg.Rand,
		Tries: 1, // the engine retries
	})
	if err != nil {
		return nil, err
	}
	name, err := sqlengine.TableName("rowlock", cfg.Dialect, cfg.Table, "lockstep_records")
	if err != nil {
		return nil, err
	}
	table := sqlengine.NewTable(name, name+"_holds")
	durably := sqlengine.Durably(cfg.Dialect, cfg.Clock)
	p := recordProtocol{
		db: rows, table: table, logsStatements: new(atomic.Bool),
		readSQL: readRecord + durably + " {lock}", renewSQL: renewRecord + durably,
	}
	e, err := sqlengine.New(p, sqlengine.Config{
		Name: "rowlock", Dialect: cfg.Dialect, Reentrant: true,
		Server: sqlengine.Server{DB: db, Lock: sqlengine.RecordLock, Table: table, Accept: cfg.Accept},
		Clock:  cfg.Clock, TTL: cfg.TTL, RenewEvery: cfg.RenewEvery, NoRenew: cfg.NoRenew,
		RequestTimeout: cfg.RequestTimeout, PollMin: cfg.PollMin, PollMax: cfg.PollMax,
		Rand: cfg.Rand, NewOwner: cfg.NewOwner,
	})
	if err != nil {
		return nil, err
	}
	return &Record{engine: sqlengine.Admin{Engine: e}, protocol: p}, nil
}

// CreateSchema creates the tables where they are missing, and checks the server's
// settings as [Record.Ping] does.
func (r *Record) CreateSchema(ctx context.Context) error {
	table := r.protocol.table.Configured()
	return r.engine.Create(ctx, r.protocol.db.schema().
		With(table, "name {name} NOT NULL PRIMARY KEY, owner {name} NOT NULL, token BIGINT NOT NULL, expires_ms BIGINT NOT NULL").
		With(table+"_holds", "name {name} NOT NULL, grant_id {name} NOT NULL, PRIMARY KEY (name, grant_id)"))
}

// Acquire implements lock.Locker. With lock.WithOwner it re-enters, which keeps
// the token and never shortens the lease. It treats outages as sqllock.Mutex does.
func (r *Record) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return r.engine.Acquire(ctx, key, opts...)
}

// TryAcquire implements lock.Locker.
func (r *Record) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return r.engine.TryAcquire(ctx, key, opts...)
}

// ReleaseAs implements lock.Releaser.
func (r *Record) ReleaseAs(ctx context.Context, key, owner string) error {
	return r.engine.ReleaseAs(ctx, key, owner)
}

// Ping checks that the tables exist and that the user may write locks; on MySQL a
// table that is not InnoDB is lock.ErrInvalid. It changes nothing. Call it at
// start-up if your own migrations create the tables. A setting that can give two
// holders or repeat a token is lock.ErrUnsafeServer, as for sqllock.Mutex.
func (r *Record) Ping(ctx context.Context) error { return r.engine.Ping(ctx) }

// Close ends all waits with lock.ErrClosed, releases all leases and waits for
// background work. It returns the releases that failed and leaves the database
// open. It may be called more than once.
func (r *Record) Close() error { return r.engine.Close() }

// Inspect implements lock.Inspector. An owner that has re-entered is one holder.
// The table does not record waiters.
func (r *Record) Inspect(ctx context.Context, key string) (lock.State, error) {
	return r.engine.Inspect(ctx, key)
}

// Free implements lock.Inspector. It ends all holds of the owner and keeps the
// row, which counts the fencing tokens; deleting the row by hand would restart them.
func (r *Record) Free(ctx context.Context, key string, h lock.Holder) error {
	return r.engine.ReleaseWith(ctx, eviction{r.protocol, h.Token}, key, h.ID)
}
