package sqllock

import (
	"context"
	"database/sql"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/internal/table"
)

// MaxKey is the longest key, in bytes.
const MaxKey = sqlengine.MaxKey

// Mutex grants every key to one owner at a time. It implements lock.Locker, and
// its leases implement lock.Renewer.
//
// It is not reentrant: a holder that asks again waits for itself, and
// lock.WithOwner is lock.ErrInvalid.
type Mutex struct {
	engine   *sqlengine.Engine
	protocol table.Protocol
	admin    sqlengine.Admin
}

// New makes a mutex. It sends nothing: [Mutex.CreateSchema] creates the tables.
// A setting that cannot work is lock.ErrInvalid.
func New(db *sql.DB, cfg Config) (*Mutex, error) {
	protocol, err := table.NewProtocol(db, table.Config(cfg))
	if err != nil {
		return nil, err
	}
	floor := protocol.Table + "_floor"
	settings := table.Config(cfg).Engine()
	settings.Server = sqlengine.Server{
		DB: db, Dialect: cfg.Dialect, Lock: sqlengine.TableLock, Tables: []string{protocol.Table, floor},
	}
	settings.Interruptible = sqlengine.Interruptible(db)
	engine, err := sqlengine.New(protocol, settings)
	if err != nil {
		return nil, err
	}
	admin := sqlengine.Admin{Engine: engine, Pool: protocol.Pool, Table: protocol.Table, Side: floor}
	return &Mutex{engine: engine, protocol: protocol, admin: admin}, nil
}

// Acquire implements lock.Locker. Without contention it sends one statement;
// when it has to wait, it tries again after each of its pauses.
//
// A key that is empty, longer than [MaxKey] bytes, not UTF-8 or with a NUL in
// it, and a TTL below 10 ms, is lock.ErrInvalid. Acquire waits through
// deadlocks, a busy database and lost connections. Once the database has answered
// this mutex (see [Mutex.Ping]), it also waits through restarts and failovers. Any
// other error ends the wait. The first call checks the server's settings as Ping does.
//
// After a statement without an answer, Acquire releases what it may have been
// granted. If that release fails, or finds nothing and so may have overtaken the
// statement, an error is also lock.ErrUnknownOutcome: the lock may be taken for one TTL.
func (m *Mutex) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return m.engine.Acquire(ctx, key, opts...)
}

// TryAcquire implements lock.Locker. It sends one statement, and up to three
// more if the database turns it away as busy or as the victim of a deadlock,
// which is then part of the error. It returns lock.ErrHeld if another owner has
// the lock, and does not wait through an outage. See Acquire for other errors.
func (m *Mutex) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return m.engine.TryAcquire(ctx, key, opts...)
}

// ReleaseAs implements lock.Releaser.
func (m *Mutex) ReleaseAs(ctx context.Context, key, owner string) error {
	return m.engine.ReleaseAs(ctx, key, owner)
}

// Close ends all waits with lock.ErrClosed, releases all leases and waits for
// background work. It returns the releases that failed and leaves the database
// open. It may be called more than once.
func (m *Mutex) Close() error { return m.engine.Close() }

// Wake lets one waiter of this mutex look again at key, and WakeAll one waiter
// for each key. They are for listeners that hear of a release in another
// process. A call without a release does no harm.
func (m *Mutex) Wake(key string) { m.engine.Wake(key) }

// WakeAll is described at [Mutex.Wake].
func (m *Mutex) WakeAll() { m.engine.WakeAll() }

// WakeInTurn is [Mutex.Wake] for a release that several processes hear of. It
// returns at once and wakes after a random delay of up to 4 ms, so that the process
// that hears first does not always win. A process that has missed ten releases is
// woken without delay.
func (m *Mutex) WakeInTurn(key string) { sqlengine.WaitersOf(m.engine).WakeInTurn(key) }

// Contended reports whether an Acquire of this mutex is waiting or has waited
// lately, so that a listener is of use. It waits for that until ctx ends, and for
// at most limit unless limit is negative.
func (m *Mutex) Contended(ctx context.Context, limit time.Duration) bool {
	return sqlengine.WaitersOf(m.engine).Await(ctx, limit) == nil
}
