package pinned

import (
	"context"
	"crypto/rand"
	"fmt"
	"sync"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// tags hands out the comments that identify statements in the server's process
// list. It reuses them, because drivers cache prepared statements by their text.
type tags struct {
	mu   sync.Mutex
	free []string
}

func (t *tags) get() (tag string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	last := len(t.free) - 1
	if last < 0 {
		return " /* lockstep " + rand.Text() + " */"
	}
	tag, t.free = t.free[last], t.free[:last]
	return tag
}

// put takes back a tag that no interrupt has searched for.
func (t *tags) put(tag string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if tag != "" {
		t.free = append(t.free, tag)
	}
}

// What a statement waits for, as the queries below number it.
const (
	byNothing = iota
	byHolder
	byTable
)

// These queries return the session that runs the statement with a tag, and what that
// statement waits for. MySQL has no state of its own for the wait for a row.
const (
	postgresStatement = "SELECT pid, CASE WHEN wait_event IN ('transactionid', 'tuple', 'advisory') THEN 1 " +
		"WHEN wait_event = 'relation' THEN 2 ELSE 0 END FROM pg_stat_activity WHERE state = 'active' AND query LIKE $1"
	mysqlStatement = "SELECT ID, IF(STATE LIKE 'Waiting for %lock' OR STATE LIKE 'Waiting for table%', 2, 1) " +
		"FROM information_schema.PROCESSLIST WHERE INFO LIKE ?"
)

// interrupt cancels the running statement of r, and records what it was waiting for.
// Users need no privilege to see and cancel their own statements.
func (l *Locker) interrupt(ctx context.Context, r *request) error {
	conn, err := l.db.Conn(ctx)
	if err != nil {
		return err
	}
	defer conn.Close()
	// ctx ends as soon as the interrupt works, which would cost this connection too.
	ctx, cancel := l.withTimeout(context.WithoutCancel(ctx))
	defer cancel()
	postgres, find := l.cfg.Dialect.Kind() == dialect.KindPostgres, mysqlStatement
	if postgres {
		find = postgresStatement
	}
	var id uint64
	var blocker int32
	if err := conn.QueryRowContext(ctx, find, "%"+r.tag).Scan(&id, &blocker); err != nil {
		return err
	}
	r.blocker.CompareAndSwap(byNothing, blocker)
	if postgres { // behind a pooler the session may serve another client by now
		_, err = conn.ExecContext(ctx,
			"SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE state = 'active' AND query LIKE $1", "%"+r.tag)
	} else {
		_, err = conn.ExecContext(ctx, fmt.Sprintf("KILL QUERY %d", id))
	}
	return err
}

// Evict retries kill until it finds no holder, because a server ends a session only after
// it has answered. It returns lock.ErrNotHeld if the first call finds none.
func (l *Locker) Evict(ctx context.Context, kill func(context.Context) (found bool, err error)) error {
	found, err := kill(ctx)
	if err == nil && !found {
		return lock.ErrNotHeld
	}
	for err == nil && found {
		if err = l.cfg.Clock.Sleep(ctx, pauseMin); err == nil {
			found, err = kill(ctx)
		}
	}
	return err
}
