package sessionlock

import (
	"context"
	"database/sql"
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/pinned"
	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// Config contains the settings of a [Mutex]. Only Dialect is required.
type Config struct {
	// Dialect is dialect.Postgres() or dialect.MySQL().
	Dialect dialect.Dialect

	// RawKeys passes keys to the server without hashing. On PostgreSQL "42" means
	// pg_advisory_lock(42) and "7,42" means pg_advisory_lock(7, 42). On MySQL the key
	// is the name for GET_LOCK, up to 64 characters, compared by the server's rules.
	RawKeys bool

	// InTransaction holds each lock with pg_advisory_xact_lock in an open transaction,
	// which a pooler keeps in one session. It costs two more requests and excludes the
	// same holders. The server then drops a silent holder after
	// idle_in_transaction_session_timeout, and a lease ends shortly before
	// transaction_timeout. It is for PostgreSQL only.
	InTransaction bool

	// Accept lists the risks of the server's settings that the mutex takes instead of refusing
	// the server: lock.RiskReplica and lock.RiskSeveralServers.
	Accept lock.Risk

	// CheckEvery is how often a holder checks its session. It learns of a loss within
	// CheckEvery + RequestTimeout, and a server whose idle timeout is below that sum is
	// refused. Zero means 1 s.
	CheckEvery time.Duration

	// RequestTimeout limits every request, and getting a connection. The wait for the
	// lock may take Slice longer. Zero means 3 s.
	RequestTimeout time.Duration

	// Slice is how long one statement waits before the waiter queues again. Keep it
	// below the server's statement timeout. MySQL rounds it up to whole seconds.
	// Zero means 1 s.
	Slice time.Duration

	// Clock is the source of local time. Nil means the real one.
	Clock clock.Clock

	// NewOwner returns a unique identity for a grant, of 1 to 54 ASCII characters.
	// Nil means 128 random bits from crypto/rand.
	NewOwner func() string
}

// Mutex is an exclusive session lock. Its leases have no TTL and cannot be
// re-entered: lock.WithTTL, lock.WithFixedLease and lock.WithOwner are lock.ErrInvalid.
//
// Each holder and each waiter occupies a connection, and a waiter that gives up
// briefly needs one more to cancel its statement. Give the mutex its own pool, and
// take no other session locks through that pool.
type Mutex struct {
	protocol *protocol
	locker   *pinned.Locker
}

var (
	_ lock.Client    = (*Mutex)(nil)
	_ lock.Inspector = (*Mutex)(nil)
)

// New returns a Mutex and sends nothing. A bad setting is lock.ErrInvalid; SQLite is
// also errors.ErrUnsupported.
func New(db *sql.DB, cfg Config) (*Mutex, error) {
	if cfg.InTransaction && cfg.Dialect.Kind() == dialect.KindMySQL {
		return nil, fmt.Errorf("sessionlock: %w: InTransaction needs PostgreSQL", lock.ErrInvalid)
	}
	cfg.NewOwner = lock.Owners(cfg.NewOwner).New
	p := &protocol{db: db, cfg: cfg}
	server := sqlengine.Server{Lock: sqlengine.SessionLock, Accept: cfg.Accept, Preflight: p.preflight}
	if cfg.InTransaction {
		server.Lock = sqlengine.TransactionLock
	}
	locker, err := pinned.New(db, p, pinned.Config{
		Name: "sessionlock", Dialect: cfg.Dialect, Clock: cfg.Clock, TryFirst: true,
		Server: server, Warning: p.warning, InTransaction: p.inTransaction,
		CheckEvery: cfg.CheckEvery, RequestTimeout: cfg.RequestTimeout, Slice: cfg.Slice,
	})
	if err != nil {
		return nil, err
	}
	return &Mutex{protocol: p, locker: locker}, nil
}

// Ping checks that the server answers and, the first time, its settings. A standby, or a
// setting that can give two holders, is lock.ErrUnsafeServer.
// Until the mutex has reached the server once, Acquire does not wait for it to come up.
func (m *Mutex) Ping(ctx context.Context) error { return m.locker.Ping(ctx) }

// Acquire implements lock.Locker.
func (m *Mutex) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	if err := m.checkRaw(key); err != nil {
		return nil, err
	}
	return m.locker.Acquire(ctx, key, opts...)
}

// TryAcquire implements lock.Locker.
func (m *Mutex) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	if err := m.checkRaw(key); err != nil {
		return nil, err
	}
	return m.locker.TryAcquire(ctx, key, opts...)
}

func (m *Mutex) checkRaw(key string) error {
	if cfg := &m.protocol.cfg; cfg.RawKeys {
		if _, err := cfg.resolve(key); err != nil {
			return fmt.Errorf("sessionlock: acquire %q: %w", key, err)
		}
	}
	return nil
}

// Inspect implements lock.Inspector. Only PostgreSQL shows owners and waiters.
func (m *Mutex) Inspect(ctx context.Context, key string) (state lock.State, err error) {
	err = m.operate(ctx, "inspect", key, func(ctx context.Context, t target) (err error) {
		state, err = t.inspect(ctx, m.protocol.db)
		return err
	})
	return state, err
}

// Free implements lock.Inspector by ending the holder's connection. Unless the holder
// is the same user, that needs pg_signal_backend or CONNECTION_ADMIN. A holder that
// calls the server's functions directly is identified only by its connection.
func (m *Mutex) Free(ctx context.Context, key string, h lock.Holder) error {
	return m.operate(ctx, "free", key, func(ctx context.Context, t target) error {
		return m.locker.Evict(ctx, func(ctx context.Context) (bool, error) { return t.kill(ctx, m.protocol.db, h.ID) })
	})
}

func (m *Mutex) operate(ctx context.Context, verb, key string, request func(context.Context, target) error) error {
	return m.locker.Operate(ctx, verb, key, func(ctx context.Context) error {
		t, err := m.protocol.cfg.resolve(key)
		if err != nil {
			return err
		}
		return request(ctx, t)
	})
}

// Close ends all waits with lock.ErrClosed and releases all held locks. It leaves the
// database open, and may be called again.
func (m *Mutex) Close() error { return m.locker.Close() }
