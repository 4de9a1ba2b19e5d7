// Package pgnotify is for production use: it wakes the waiters of a sqllock.Mutex when another
// process releases a lock on PostgreSQL. It uses pgx to LISTEN for the notifications that
// sqllock.Config.Notify sends, so a hand-over takes a round trip or two instead of half a polling
// interval.
//
// Notifications can be lost, for example with the listening connection. Waiters keep
// polling, so a loss costs at most one pause.
package pgnotify

import (
	"cmp"
	"context"
	"database/sql"
	"database/sql/driver"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/sqllock"
)

// Waker is the part of a sqllock.Mutex that is notified of releases.
type Waker interface {
	// Wake is called with the key of each release.
	Wake(key string)
	// WakeAll is called when releases may have been missed.
	WakeAll()
}

// Config contains the settings of a [Listener]. The zero value suits a mutex with default
// settings.
type Config struct {
	// Table is the mutex's table. Empty means sqllock.DefaultTable.
	Table string
	// Clock is the source of time. Nil means the real one.
	Clock clock.Clock
	// Retry is the pause before reconnecting. Zero means 1 s.
	Retry time.Duration
}

// Listener listens until it is closed.
type Listener struct {
	db     *sql.DB
	waker  Waker
	needed func(ctx context.Context, limit time.Duration) bool
	cfg    Config
	cancel context.CancelFunc
	done   clock.Event
}

// Listen starts listening on a dedicated connection from db, which must use pgx. If it
// cannot connect, it keeps retrying.
func Listen(db *sql.DB, waker Waker, cfg Config) *Listener {
	return start(db, waker, func(context.Context, time.Duration) bool { return true }, cfg)
}

// ListenOnDemand is like [Listen], and the better choice for a single mutex. It
// listens only once m has waiters and stops when it has had none for a while, so
// uncontended releases wake nobody. It wakes with [sqllock.Mutex.WakeInTurn], so
// processes take turns.
func ListenOnDemand(db *sql.DB, m *sqllock.Mutex, cfg Config) *Listener {
	return start(db, inTurn{m}, m.Contended, cfg)
}

type inTurn struct{ *sqllock.Mutex }

func (m inTurn) Wake(key string) { m.WakeInTurn(key) }

func start(db *sql.DB, waker Waker, needed func(context.Context, time.Duration) bool, cfg Config) *Listener {
	cfg.Clock = clock.Or(cfg.Clock)
	cfg.Table = cmp.Or(cfg.Table, sqllock.DefaultTable)
	if cfg.Retry <= 0 {
		cfg.Retry = time.Second
	}
	ctx, cancel := context.WithCancel(context.Background())
	l := &Listener{db: db, waker: waker, needed: needed, cfg: cfg, cancel: cancel}
	l.done = lifecycle.Spawn(cfg.Clock, func() { l.run(ctx) })
	return l
}

// Close stops listening and closes the connection. It may be called more than once.
func (l *Listener) Close() {
	l.cancel()
	_ = l.done.Wait(context.Background(), clock.NoLimit) // ends soon: its requests are cancelled
}

func (l *Listener) run(ctx context.Context) {
	for ctx.Err() == nil && l.needed(ctx, clock.NoLimit) {
		_ = l.listen(ctx) // every error leads to a new connection
		_ = l.cfg.Clock.Sleep(ctx, l.cfg.Retry)
	}
}

// listen listens on one connection until it breaks.
func (l *Listener) listen(ctx context.Context) error {
	conn, err := l.db.Conn(ctx)
	if err != nil {
		return err
	}
	defer conn.Close()
	return conn.Raw(func(driverConn any) error {
		c, ok := driverConn.(*stdlib.Conn)
		if !ok {
			return fmt.Errorf("pgnotify: the driver is %T, not pgx", driverConn)
		}
		for l.receive(ctx, c.Conn()) == nil {
			if !l.needed(ctx, clock.NoLimit) {
				break
			}
		}
		// A connection that listens must not go back to the pool.
		return driver.ErrBadConn
	})
}

// checkEvery is the number of notifications between two checks for waiters.
const checkEvery = 100

// receive forwards notifications. It returns nil once there are no waiters.
func (l *Listener) receive(ctx context.Context, c *pgx.Conn) error {
	if _, err := c.Exec(ctx, "LISTEN "+pgx.Identifier{sqlengine.Channel(l.cfg.Table)}.Sanitize()); err != nil {
		return err
	}
	l.waker.WakeAll() // for releases before the LISTEN
	for heard := 1; heard%checkEvery != 0 || l.needed(ctx, 0); heard++ {
		n, err := c.WaitForNotification(ctx)
		if err != nil {
			return err
		}
		l.waker.Wake(n.Payload)
	}
	_, err := c.Exec(ctx, "UNLISTEN *")
	return err
}
