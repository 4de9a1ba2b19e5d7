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

// interrupt cancels the running statement that ends with tag. Users need no
// privilege to see and cancel their own statements.
func (l *Locker) interrupt(ctx context.Context, tag string) error {
	conn, err := l.db.Conn(ctx)
	if err != nil {
		return err
	}
	defer conn.Close()
	// ctx ends as soon as the interrupt works, which would cost this connection too.
	ctx, cancel := l.limited(context.WithoutCancel(ctx))
	defer cancel()
	if l.cfg.Dialect.Kind() == dialect.KindPostgres {
		_, err := conn.ExecContext(ctx,
			"SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE state = 'active' AND query LIKE $1", "%"+tag)
		return err
	}
	var id uint64
	err = conn.QueryRowContext(ctx, "SELECT ID FROM information_schema.PROCESSLIST WHERE INFO LIKE ?", "%"+tag).Scan(&id)
	if err == nil {
		_, err = conn.ExecContext(ctx, fmt.Sprintf("KILL QUERY %d", id))
	}
	return err
}

// Evict calls kill until it finds no holder, because a server ends a session only
// after it has answered. It returns lock.ErrNotHeld if the first call finds none.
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
