//go:build unix

package etcdlock_test

import (
	"context"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"github.com/lockstep-sim/lockstep/impl/etcdlock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/internal/dev/holdertest"
)

func init() { holdertest.RunIfHolder(openHolder) }

// openHolder takes the server's endpoint. Its session is long, and the tests end it themselves.
func openHolder(_ context.Context, args []string) (lock.Locker, error) {
	client, err := clientv3.New(clientv3.Config{Endpoints: args, Logger: zap.NewNop()})
	if err != nil {
		return nil, err
	}
	l, err := etcdlock.New(client, etcdlock.Config{TTL: time.Hour})
	return guardedWriter{l}, err
}

type guardedWriter struct{ lock.Locker }

// Write implements holdertest.Writer.
func (guardedWriter) Write(ctx context.Context, lease lock.Lease) error {
	return etcdlock.GuardedPut(ctx, lease, "data", "stale")
}

func TestHolder_killed(t *testing.T) {
	t.Parallel()
	w := newRealTimeWorld(t)
	h := holdertest.Start(t, "k", w.server.Endpoint())
	session := w.leaseOf(w.keys("k/")[0])
	next := w.enqueue(t.Context(), w.locker(etcdlock.Config{}), "k")
	h.Kill()
	if keys := w.keys("k/"); len(keys) != 2 {
		t.Errorf("queue holds %v, want the dead holder until its session ends, and the waiter", keys)
	}
	w.revoke(session)
	got := await(t, "the grant after the holder's death", next)
	if got.err != nil {
		t.Fatal(got.err)
	}
	w.release(got.lease)
}

func TestAStoppedHolderFindsItselfSucceeded(t *testing.T) {
	t.Parallel()
	w := newRealTimeWorld(t)
	h := holdertest.Start(t, "k", w.server.Endpoint())
	h.RenewsAtOnce = true
	h.Stop()
	w.revoke(w.leaseOf(w.keys("k/")[0]))
	successor := w.acquire(w.locker(etcdlock.Config{}), "k")
	if err := etcdlock.GuardedPut(t.Context(), successor, "data", "fresh"); err != nil {
		t.Fatal(err)
	}
	if o := h.GoOn(nil); !o.Refused || !o.NotHeld {
		t.Errorf("the stopped holder reports %+v, want its write refused and its lock not held", o)
	}
	if got := w.value("data"); got != "fresh" {
		t.Errorf("data = %q after a stale write", got)
	}
	if keys := w.keys("k/"); len(keys) != 1 || keys[0] != successor.EntryKey() {
		t.Errorf("queue holds %v, want the successor's key", keys)
	}
}
