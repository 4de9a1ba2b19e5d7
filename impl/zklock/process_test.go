//go:build unix

package zklock_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/fencing"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock"
	"github.com/lockstep-sim/lockstep/internal/dev/holdertest"
)

func init() {
	holdertest.RunIfHolder(func(ctx context.Context, args []string) (lock.Locker, error) {
		return zklock.Open(ctx, fmt.Sprintf("zk://%s?timeout=%v", args[0], brief))
	})
}

func TestHolderProcess(t *testing.T) {
	t.Parallel()
	onEveryServer(t, func(t *testing.T, b backend) {
		t.Run("killed", func(t *testing.T) { killedHolder(t, b) })
		t.Run("stopped", func(t *testing.T) { stoppedHolder(t, b) })
	})
}

func killedHolder(t *testing.T, b backend) {
	m, _ := b.mutex(t)
	h := holdertest.Start(t, "killed", b.addr)
	next := start(m, "killed")
	killed := time.Now()
	h.Kill()
	if _, err := next.result(); err != nil {
		t.Fatal(err)
	}
	// The holder was heard of at most a third of the timeout before.
	if after := time.Since(killed); after < brief/2 {
		t.Errorf("succeeded after %v, before its session could end", after)
	}
}

func stoppedHolder(t *testing.T, b backend) {
	h := holdertest.Start(t, "stopped", b.addr)
	h.Stop()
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
