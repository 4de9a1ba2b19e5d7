//go:build unix

package holdertest

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

const (
	// successorTTL is that of a lease which shall not end during a test.
	successorTTL = time.Hour
	// lateness is how long after the end of a dead holder's lease the next one
	// may get in. A waiter comes back at that end or within a second of it; the
	// rest is for a slow machine.
	lateness = 5 * time.Second
)

// Backend is a lock with leases, in a backend that more than one process can
// reach.
type Backend struct {
	// Key names a lock that nobody holds.
	Key string
	// Args make a holder whose lease lasts for TTL and is renewed.
	Args []string
	TTL  time.Duration
	// Next is the same lock in this process.
	Next lock.Locker
	// Look tells what stands in the backend.
	Look func(t testing.TB) Standing
	// Write writes to a resource that refuses old tokens.
	Write func(value int64, token lock.Token) error
}

// Standing is a lease as it stands in the backend: whose it is, and when it ends
// by the backend's own clock.
type Standing struct {
	Owner string
	Ends  time.Time
}

// KilledHolder shows that a holder in another process keeps the lock for longer
// than a TTL while it lives, and that the lock passes to a waiter when the lease
// ends that the holder had when it was killed: not before, and not much later.
// All times are the backend's.
func (b Backend) KilledHolder(t *testing.T) {
	h := Start(t, b.Key, b.Args...)
	next := b.acquire(t)
	last := b.renewed(t, h)
	h.Kill()
	if s := b.Look(t); s.Owner == h.Grant.Owner { // otherwise the lease is over already
		last = s.Ends
	}
	lease := next()
	s := b.Look(t)
	if s.Owner != lease.Owner() {
		t.Fatalf("the lock is %q's, want the successor's, %q", s.Owner, lease.Owner())
	}
	granted := s.Ends.Add(-successorTTL)
	if wait := granted.Sub(last); wait < 0 || wait > lateness {
		t.Errorf("granted %v after the end of the dead holder's lease, want 0 to %v", wait, lateness)
	}
	if token, _ := lease.Token(); token <= h.Grant.Token {
		t.Errorf("token %d after %d", token, h.Grant.Token)
	}
	b.release(t, lease)
}

// StoppedHolder shows that a holder which is stopped for longer than its lease
// is succeeded, and that nothing it does when it wakes has an effect: its write
// is refused, its lease is lost, and its release leaves its successor alone.
func (b Backend) StoppedHolder(t *testing.T) {
	h := Start(t, b.Key, b.Args...)
	h.Stop()
	lease := b.acquire(t)()
	token, _ := lease.Token()
	if err := b.Write(2, token); err != nil {
		t.Fatalf("write of the successor = %v", err)
	}
	o := h.GoOn(func(token lock.Token) error { return b.Write(1, token) })
	if !o.Refused {
		t.Errorf("the write with token %d was accepted after one with %d", h.Grant.Token, token)
	}
	if !o.Lost || !o.NotHeld {
		t.Errorf("the stopped holder finds that its lease says %q and its release %q, want lost and not held", o.Ended, o.Release)
	}
	if s := b.Look(t); s.Owner != lease.Owner() || lease.Err() != nil {
		t.Errorf("the lock is %q's, and the successor %q says %v", s.Owner, lease.Owner(), lease.Err())
	}
	b.release(t, lease)
}

// renewed waits until the holder has prolonged its lease by a TTL, and returns
// when it ends.
func (b Backend) renewed(t *testing.T, h *Holder) time.Time {
	t.Helper()
	first := b.heldBy(t, h)
	look, limit := time.Tick(5*time.Millisecond), time.After(timeout)
	for {
		last := b.heldBy(t, h)
		if !last.Before(first.Add(b.TTL)) {
			return last
		}
		select {
		case <-look:
		case <-limit:
			t.Fatalf("the lease is not renewed: it ends at %v, at first it was %v", last, first)
		}
	}
}

// heldBy returns when the holder's lease ends, and fails if it is another's.
func (b Backend) heldBy(t *testing.T, h *Holder) time.Time {
	t.Helper()
	s := b.Look(t)
	if s.Owner != h.Grant.Owner {
		t.Fatalf("the lock is %q's, while %q lives and renews it", s.Owner, h.Grant.Owner)
	}
	return s.Ends
}

// acquire waits for the lock in the background, and the returned function for its lease.
// The lease is not renewed, so that what stands in the backend tells when it was granted.
func (b Backend) acquire(t *testing.T) func() lock.Lease {
	ctx, cancel := context.WithTimeout(t.Context(), timeout)
	var lease lock.Lease
	var err error
	var acquiring sync.WaitGroup
	acquiring.Go(func() { lease, err = b.Next.Acquire(ctx, b.Key, lock.WithFixedLease(successorTTL)) })
	t.Cleanup(func() { cancel(); acquiring.Wait() })
	return func() lock.Lease {
		t.Helper()
		acquiring.Wait()
		if err != nil {
			t.Fatalf("Acquire = %v", err)
		}
		return lease
	}
}

func (b Backend) release(t *testing.T, lease lock.Lease) {
	t.Helper()
	if err := lease.Release(t.Context()); err != nil {
		t.Errorf("Release of the successor = %v", err)
	}
}
