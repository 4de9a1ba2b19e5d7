package sqllock

import (
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/impl/sqllock/internal/table"
)

// DefaultTable is the default of [Config.Table].
const DefaultTable = table.DefaultName

// Config contains the settings of a [Mutex]. Only Dialect is required.
type Config struct {
	// Dialect is dialect.SQLite(), dialect.Postgres() or dialect.MySQL().
	Dialect dialect.Dialect

	// Table names the table, with or without a schema: up to 41 letters, digits and
	// underscores, and not a reserved word. On PostgreSQL the schema may be in double quotes.
	// The lock uses a second table with the suffix "_floor". Empty means [DefaultTable].
	//
	// On PostgreSQL, the first request looks for a name without a schema on the search_path.
	// The mutex then keeps to that schema, and lock.Event.Table shows it. A table of that name
	// in another schema is lock.ErrUnsafeServer, unless this one exists and its schema is named, here or as
	// the only entry of the dsn's search_path. See "Which table on PostgreSQL?" in docs/production.md.
	Table string

	// Notify makes every release on PostgreSQL send a NOTIFY on the channel named like the
	// table, without a quoted schema. Package pgnotify listens. NOTIFY takes a
	// database-wide lock, so it pays only where processes wait for each other.
	Notify bool

	// Accept lists the risks of the server's settings that the mutex takes instead of refusing
	// the server: lock.RiskDataLoss, lock.RiskReplica and lock.RiskSeveralServers.
	Accept lock.Risk

	// Clock is the source of local time. Nil means the real one. It decides when this
	// process treats its lease as lost, never who gets a lock.
	Clock clock.Clock

	// TTL is the length of a lease, and so the longest wait after a holder has died. It is
	// at least 10 ms and is truncated to milliseconds. Zero means 30 s. lock.WithTTL
	// overrides it for one grant.
	TTL time.Duration

	// RenewEvery is the time between two renewals. It must be shorter than the
	// TTL. Zero means a third of the TTL.
	RenewEvery time.Duration

	// NoRenew turns the renewal off: every lease ends after its TTL.
	// lock.WithFixedLease does it for one grant.
	NoRenew bool

	// RequestTimeout bounds every request. Zero means 3 s. A third of the TTL
	// applies where that is shorter.
	RequestTimeout time.Duration

	// PollMin and PollMax bound a waiter's pause between attempts, which doubles from
	// PollMin to PollMax, with jitter. Zero means 10 ms and 500 ms.
	PollMin, PollMax time.Duration

	// Rand returns a number in [0, 1) for the jitter. Nil means math/rand/v2.
	Rand func() float64

	// NewOwner returns the identity of a grant, which must be unique across all processes.
	// Nil means 26 characters with 128 random bits from crypto/rand.
	NewOwner func() string
}
