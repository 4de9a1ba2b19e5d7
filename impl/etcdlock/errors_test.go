package etcdlock_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"

	"github.com/lockstep-sim/lockstep/impl/etcdlock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// crossesQuota carries out a request and then reports a full database, as etcd does.
func crossesQuota(ctx context.Context, send func(context.Context) error) error {
	if err := send(ctx); err != nil {
		return err
	}
	return rpctypes.ErrGRPCNoSpace
}

// alarm raises or clears the alarm of a full database.
func (w *world) alarm(action pb.AlarmRequest_AlarmAction) {
	w.t.Helper()
	request := &pb.AlarmRequest{Action: action, Alarm: pb.AlarmType_NOSPACE, MemberID: 1}
	if _, err := pb.NewMaintenanceClient(w.client.ActiveConnection()).Alarm(w.t.Context(), request); err != nil {
		w.t.Fatal(err)
	}
}

func TestLocker_writeCrossesQuota(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(_ *testing.T, w *world) { testWriteCrossesQuota(w) })
}

func testWriteCrossesQuota(w *world) {
	t := w.t
	wire := newWire()
	l := w.locker(etcdlock.Config{TTL: time.Minute}, wire.options()...)
	other := w.acquire(l, "keeps the session alive")

	wire.onNth(1, crossesQuota)
	if _, err := l.TryAcquire(t.Context(), "k"); !errors.Is(err, rpctypes.ErrNoSpace) || errors.Is(err, lock.ErrHeld) {
		t.Errorf("TryAcquire = %v, want ErrNoSpace", err)
	}
	if left := w.keys("k/"); len(left) != 0 {
		t.Errorf("left behind: %v", left)
	}
	wire.onNth(1, crossesQuota)
	if err := etcdlock.GuardedPut(t.Context(), other, "data", "x"); !errors.Is(err, lock.ErrUnknownOutcome) || errors.Is(err, etcdlock.ErrRefused) {
		t.Errorf("GuardedPut = %v, want ErrUnknownOutcome", err)
	}
	wire.onNth(1, crossesQuota)
	w.release(w.acquire(l, "k"))
}

func TestAcquire_fullDatabase(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(_ *testing.T, w *world) { testFullDatabase(w) })
}

func testFullDatabase(w *world) {
	t := w.t
	w.alarm(pb.AlarmRequest_ACTIVATE)
	defer w.alarm(pb.AlarmRequest_DEACTIVATE) // other tests share a cluster
	l := w.locker(etcdlock.Config{TTL: time.Minute})
	w.eventually("Ping succeeds", func() bool { return l.Ping(t.Context()) == nil })
	seen, observer := observe(lock.EventWarning, lock.EventNotAcquired)
	done := make(chan error, 1)
	go func() {
		_, err := l.Acquire(t.Context(), "k", observer)
		done <- err
	}()
	for full := false; !full; {
		e := await(t, "a warning", seen)
		if e.Kind != lock.EventWarning {
			t.Fatalf("Acquire gave up: %v", e.Err)
		}
		full = errors.Is(e.Err, rpctypes.ErrNoSpace)
	}
	w.alarm(pb.AlarmRequest_DEACTIVATE)
	if err := await(t, "the grant", done); err != nil {
		t.Error(err)
	}
}

// A declined request has changed nothing, so it is repeated on the same session.
func TestAcquire_declined(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T, w *world) {
		wire := newWire()
		l := w.locker(etcdlock.Config{TTL: time.Minute}, wire.options()...)
		first := w.acquire(l, "first")
		for _, answer := range []error{rpctypes.ErrGRPCNotCapable, rpctypes.ErrGRPCNoLeader, rpctypes.ErrGRPCRequestTooManyRequests} {
			wire.onNth(1, func(context.Context, func(context.Context) error) error { return answer })
			w.release(w.acquire(l, "k"))
			next := w.acquire(l, "k")
			if w.leaseOf(next.EntryKey()) != w.leaseOf(first.EntryKey()) {
				t.Errorf("after %v the Locker has another session", answer)
			}
			w.release(next)
		}
	})
}

func TestAcquire_givesUp(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T, w *world) {
		cfg := etcdlock.Config{TTL: time.Minute, RequestTimeout: 500 * time.Millisecond}
		w.acquire(w.locker(cfg), "k")
		giveUp := func(meanwhile func()) error {
			l := w.locker(cfg)
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			waits, observer := observe(lock.EventWaiting)
			waiter := w.enqueue(ctx, l, "k", observer)
			await(t, "the wait", waits)
			meanwhile()
			cancel()
			return await(t, "the end of the wait", waiter).err
		}
		if err := giveUp(func() {}); !errors.Is(err, lock.ErrHeld) || !errors.Is(err, context.Canceled) {
			t.Errorf("Acquire of a busy lock = %v, want context.Canceled and ErrHeld", err)
		}
		if err := giveUp(w.stopServer); errors.Is(err, lock.ErrHeld) || !errors.Is(err, context.Canceled) {
			t.Errorf("Acquire in an outage = %v, want context.Canceled without ErrHeld", err)
		}
	})
}

// etcd's keys are bytes, so every name is a lock of its own, and none touches data.
func TestTryAcquire_oddKeys(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(_ *testing.T, w *world) { testOddKeys(w) })
}

func testOddKeys(w *world) {
	t := w.t
	a, b := w.locker(etcdlock.Config{TTL: time.Minute}), w.locker(etcdlock.Config{TTL: time.Minute})
	keys := []string{"\xff", "\xfe", "\xff\xff", "\ufffd", "\x00", "a\x00", "a", "A", "a ", "a/", "a//", "a/b", "/", "a0", "a:b", "%61", "锁", strings.Repeat("x", etcdlock.MaxKey)}
	data := func(key string) []string { return []string{key, key + "/config"} }
	var leases []lock.Lease
	for _, key := range keys {
		for _, name := range data(key) {
			if _, err := w.client.Put(t.Context(), name, "mine"); err != nil {
				t.Fatal(err)
			}
		}
		lease, err := a.TryAcquire(t.Context(), key)
		if err != nil {
			t.Fatal(err)
		}
		leases = append(leases, lease)
	}
	for i, key := range keys {
		if _, err := b.TryAcquire(t.Context(), key); !errors.Is(err, lock.ErrHeld) {
			t.Errorf("TryAcquire(%q) beside a holder = %v", key, err)
		}
		w.release(leases[i])
		w.release(w.acquire(b, key))
		for _, name := range data(key) {
			if got := w.value(name); got != "mine" {
				t.Errorf("%q = %q after the lock %q", name, got, key)
			}
		}
	}
}
