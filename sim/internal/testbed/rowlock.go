package testbed

import (
	"database/sql"
	"database/sql/driver"
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/base/verbs"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/impl/sessionlock"
	"github.com/lockstep-sim/lockstep/impl/sessionlock/antipattern"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/sim/kernel"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/rowstore"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqlstore"
)

// The tables of impl/rowlock, and the table of the verb claim.
const (
	rowTable    = "lockstep_rows"
	stockTable  = "lockstep_stock"
	couponTable = "lockstep_coupons"
	claimTable  = "claims"
)

// stockView shows each item of the stock with its quantity.
const stockView = "SELECT item, quantity, NULL FROM " + stockTable

// dialects maps each store with row locks to its SQL dialect.
var dialects = map[string]dialect.Dialect{"postgres": dialect.Postgres(), "mysql": dialect.MySQL()}

// rowBackend is a database whose transactions lock rows.
type rowBackend struct {
	sqlBackend
	engine *rowstore.DB
}

func newRowStore(x *Testbed, d assignment) (backend, error) {
	b := &rowBackend{sqlBackend: newSQLBackend(x, d)}
	proc := x.newServer(d.store)
	b.engine = rowstore.New(rowstore.Config{
		Kind: dialects[d.store].Kind(), Idle: x.cfg.idleTimeout, IdleSession: x.cfg.idleTimeout, Pooler: x.cfg.pooler,
		After: x.timers(proc),
	})
	views := b.views()
	b.store = sqlstore.New(proc, x.net, x.rec, b.engine, sqlstore.Config{
		Locks: d.locks, Owner: x.owners.client, LockTable: rowTable,
		Views: views, Rows: views, SessionKeys: b.sessionKeys(), Standby: x.standby(d),
	})
	if x.standby(d).Takeover > 0 {
		x.addNode(sqlstore.Killable{Node: b.store})
	} else {
		x.addNode(b.store)
	}
	x.onClose(b.store.Close)
	if n := x.cfg.pool; n > 0 {
		b.pool = sqlstore.NewPool(n)
	}
	if err := b.setUp(b.prepare); err != nil {
		return nil, fmt.Errorf("preparing the tables: %w", err)
	}
	b.store.Begin()
	return b, nil
}

// timers returns the function with which a database sets its timers.
func (x *Testbed) timers(proc *kernel.Process) func(time.Duration, func()) (cancel func()) {
	return func(d time.Duration, do func()) func() {
		e := proc.At(x.k.Now()+kernel.Time(d), do)
		return func() { x.k.Cancel(e) }
	}
}

// locks reports whether clients of the run take locks that are rows.
func (b *rowBackend) locks() bool {
	return b.assignment.locks != nil && !b.x.kind.sessionLocks && b.x.asksForLocks()
}

// LocksRows reports whether the run's locks are rows that a transaction keeps locked.
func (x *Testbed) LocksRows() bool {
	b, ok := x.backend.(*rowBackend)
	return ok && b.locks()
}

// views returns the queries that show the tables in use. The data come last, so that a lock does not hide
// a resource of the same name.
func (b *rowBackend) views() (out []string) {
	if b.locks() {
		out = append(out, "SELECT name, 'a row', NULL FROM "+rowTable)
	}
	if b.assignment.data {
		out = append(out, b.dataViews()...)
	}
	return out
}

func (b *rowBackend) dataViews() (out []string) {
	if !b.x.OwnResources() && len(b.x.Resources) > 0 {
		out = append(out, stockView)
	}
	if b.x.uses(verbs.TakeCoupons) && b.x.cfg.coupons > 0 {
		out = append(out, "SELECT code, taken_by, NULL FROM "+couponTable+" WHERE taken_by <> ''",
			"SELECT code, 'free', NULL FROM "+couponTable+" WHERE taken_by = ''")
	}
	if b.x.uses(verbs.Claim) {
		out = append(out, "SELECT name, owner, NULL FROM "+claimTable)
	}
	return out
}

// rows returns a client's handle for transactions. Zero tries means rowlock's default.
func (b *rowBackend) rows(c *Client, tries int) *rowlock.DB {
	cfg := rowlock.Config{Dialect: dialects[b.assignment.store], Clock: c.clk, Tries: tries, Rand: noJitter}
	return must(rowlock.New(b.db(c), cfg))
}

func newRowMutex(b *rowBackend, c *Client) (lock.Locker, error) { return b.mutex(b.db(c), c) }

func (b *rowBackend) mutex(db *sql.DB, c *Client) (*rowlock.Mutex, error) {
	cfg := rowlock.MutexConfig{Dialect: dialects[b.assignment.store], Table: rowTable}
	if c != nil {
		cfg.Clock, cfg.NewOwner = c.clk, c.newOwner
	}
	return rowlock.NewMutex(db, cfg)
}

// onDBSession adapts a session lock's constructor for [Kinds].
func onDBSession[L lock.Locker](build func(*sql.DB, sessionlock.Config) (L, error)) builder {
	out := on(inRows, func(b *rowBackend, c *Client) (lock.Locker, error) {
		return build(b.db(c), sessionlock.Config{Dialect: dialects[b.x.Store], Clock: c.clk, NewOwner: c.newOwner})
	})
	out.sessionLocks = true
	return out
}

func newPooledLocker(db *sql.DB, cfg sessionlock.Config) (lock.Locker, error) {
	return antipattern.NewPooledLocker(db, cfg), nil
}

// sessionKeys returns the server's key for each lock, or nil if the locks are rows.
func (b *rowBackend) sessionKeys() map[string]driver.Value {
	if !b.x.kind.sessionLocks || b.assignment.locks == nil {
		return nil
	}
	keys := map[string]driver.Value{}
	for _, name := range b.x.Locks {
		keys[name] = sessionlock.AdvisoryKey(name)
		if b.x.Store == "mysql" {
			keys[name] = sessionlock.LockName(name)
		}
	}
	return keys
}
