//go:build unix

package zklock_test

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/fencing"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock"
	"github.com/lockstep-sim/lockstep/internal/dev/holdertest"
)

func init() {
	holdertest.RunIfHolder(func(ctx context.Context, args []string) (lock.Locker, error) {
		return zklock.Open(ctx, fmt.Sprintf("zk://%s?timeout=%s", args[0], args[1]))
	})
}

func TestHolderProcess(t *testing.T) {
	t.Parallel()
	onEveryServer(t, func(t *testing.T, b backend) {
		t.Run("killed", func(t *testing.T) { killedHolder(t, b) })
		t.Run("stopped", func(t *testing.T) { stoppedHolder(t, b) })
	})
}

// startHolder starts a process that holds key. On the embedded server its session is long, and
// expire ends it. On the real one it is brief, and expire does nothing.
func (b backend) startHolder(t *testing.T, key string) (h *holdertest.Holder, expire func()) {
	if b.real {
		return holdertest.Start(t, key, b.addr, brief.String()), func() {}
	}
	h = holdertest.Start(t, key, b.addr, limit.String())
	nodes := b.machine.Ephemerals()
	if len(nodes) != 1 {
		t.Fatalf("the ephemeral nodes are %v, want only the holder's", nodes)
	}
	return h, func() { b.machine.ExpireSession(nodes[0].Owner) }
}

func killedHolder(t *testing.T, b backend) {
	m, _ := b.mutex(t)
	h, expire := b.startHolder(t, "killed")
	h.Kill()
	if _, err := m.TryAcquire(t.Context(), "killed"); !errors.Is(err, lock.ErrHeld) {
		t.Fatalf("TryAcquire before the session has ended = %v, want ErrHeld", err)
	}
	expire()
	if err := b.acquire(t, m, "killed").Release(t.Context()); err != nil {
		t.Error(err)
	}
}

func stoppedHolder(t *testing.T, b backend) {
	h, expire := b.startHolder(t, "stopped")
	h.Stop()
	expire()
	m, _ := b.mutex(t)
	lease := b.acquire(t, m, "stopped")
	resource := fencing.NewResource(nil)
	token, _ := lease.Token()
	if err := resource.Write("r", 2, token); err != nil {
		t.Fatal(err)
	}
	if o := h.GoOn(func(stale lock.Token) error { return resource.Write("r", 1, stale) }); !o.Refused || !o.NotHeld {
		t.Errorf("the stopped holder reports %+v, want its write refused and its lock not held", o)
	}
	if isDone(lease) {
		t.Error("the stopped holder took its successor's lock")
	}
	if err := lease.Release(t.Context()); err != nil {
		t.Error(err)
	}
}
