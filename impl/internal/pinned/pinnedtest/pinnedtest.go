// Package pinnedtest contains the tests that all locks on a pinned connection share.
package pinnedtest

import (
	"context"
	"errors"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Key is the lock that the tests take.
const Key = "job"

// Locker is a lock under test.
type Locker interface {
	lock.Client
	lock.Inspector
}

// Subject is one kind of lock on a real server.
type Subject struct {
	sqltest.Backend
	// New returns a locker on Backend.DB that checks its connection often.
	New func(t *testing.T, slice, timeout time.Duration) Locker
	// Waiters counts the sessions that wait for a lock.
	Waiters func(t *testing.T) int
	// Lock, Check and Unlock are parts of the lock's statements.
	Lock, Check, Unlock string
	// NoFree is true if Free is not supported.
	NoFree bool
}

// Run runs all tests. One of them restarts the server.
func (s Subject) Run(t *testing.T) {
	t.Run("Acquire_cancelledWait", s.cancelledWait)
	t.Run("Acquire_cancelledGrant", s.cancelledGrant)
	t.Run("Acquire_restart", s.restart)
	t.Run("TryAcquire_silence", s.silence)
	t.Run("Release_contextEnds", s.slowRelease)
	t.Run("Close", s.closing)
	t.Run("Free", s.free)
	t.Run("events", s.events)
}

// Want ends the test unless err is all of kinds, or nil if there are none.
func Want(t *testing.T, err error, kinds ...error) {
	t.Helper()
	if len(kinds) == 0 {
		kinds = []error{nil}
	}
	for _, kind := range kinds {
		if !errors.Is(err, kind) {
			t.Fatalf("got %v, want %v", err, kind)
		}
	}
}

// locker returns a locker whose limits play no part in the test.
func (s Subject) locker(t *testing.T) Locker {
	l := s.New(t, time.Minute, time.Minute)
	t.Cleanup(func() { _ = l.Close() })
	return l
}

// Take returns the lease of a lock that must be free.
func Take(t *testing.T, l lock.Locker, opts ...lock.Option) lock.Lease {
	t.Helper()
	lease, err := l.TryAcquire(t.Context(), Key, opts...)
	Want(t, err)
	return lease
}

// Queue starts an Acquire and returns once it waits in the database.
func (s Subject) Queue(ctx context.Context, t *testing.T, l lock.Locker, opts ...lock.Option) <-chan error {
	result := make(chan error, 1)
	go func() {
		lease, err := l.Acquire(ctx, Key, opts...)
		if err == nil {
			err = lease.Release(ctx)
		}
		result <- err
	}()
	for len(result) == 0 && s.Waiters(t) == 0 {
		runtime.Gosched()
	}
	return result
}

// Await returns an option and a channel that receives the first event of a kind.
func Await(kind lock.EventKind) (lock.Option, <-chan lock.Event) {
	events := make(chan lock.Event, 1)
	var once sync.Once
	return lock.WithObserver(lock.ObserverFunc(func(_ context.Context, e lock.Event) {
		if e.Kind == kind {
			once.Do(func() { events <- e })
		}
	})), events
}

// gaveUp checks the error of a cancelled call. On a slow machine the clean-up may
// still be running; the error then says so, and Close waits for it.
func gaveUp(t *testing.T, l Locker, err error) {
	t.Helper()
	Want(t, err, lock.ErrNotAcquired, context.Canceled)
	if errors.Is(err, lock.ErrUnknownOutcome) {
		t.Log(err)
		Want(t, l.Close())
	}
}

func (s Subject) cancelledWait(t *testing.T) {
	holder := s.locker(t)
	for range 10 {
		lease, waiter := Take(t, holder), s.New(t, time.Hour, time.Minute)
		ctx, cancel := context.WithCancel(t.Context())
		result := s.Queue(ctx, t, waiter)
		cancel()
		gaveUp(t, waiter, <-result)
		if n := s.Waiters(t); n != 0 {
			t.Fatalf("%d sessions still wait", n)
		}
		Want(t, lease.Release(t.Context()))
	}
}

func (s Subject) cancelledGrant(t *testing.T) {
	other := s.locker(t)
	for range 10 {
		l := s.locker(t)
		ctx, cancel := context.WithCancel(t.Context())
		s.Tap.On(s.Lock, func(_ context.Context, send func() error) error {
			defer cancel()
			return send()
		})
		_, err := l.Acquire(ctx, Key)
		gaveUp(t, l, err)
		Want(t, Take(t, other).Release(t.Context()))
	}
}

func (s Subject) restart(t *testing.T) {
	l := s.locker(t)
	lease := Take(t, l)
	observer, warning := Await(lock.EventWarning)
	result := s.Queue(t.Context(), t, l, observer)
	s.Server.Kill()
	select {
	case <-warning:
	case err := <-result:
		t.Fatalf("the wait ended with %v", err)
	}
	<-lease.Done()
	if _, err := l.TryAcquire(t.Context(), Key); err == nil || errors.Is(err, lock.ErrHeld) {
		t.Errorf("TryAcquire during the outage: %v", err)
	}
	s.Server.Restart(t)
	Want(t, <-result)
}

func (s Subject) silence(t *testing.T) {
	l := s.New(t, time.Second, 300*time.Millisecond)
	var sent atomic.Bool
	s.Tap.On(s.Lock, func(ctx context.Context, send func() error) error {
		sent.Store(true)
		_ = send()
		<-ctx.Done()
		return errors.Join(ctx.Err(), sqltest.ErrCut)
	})
	var err error
	for !sent.Load() { // on a slow machine an earlier request may time out
		_, err = l.TryAcquire(t.Context(), Key)
	}
	Want(t, err, lock.ErrNotAcquired, lock.ErrUnknownOutcome)
	_, err = s.locker(t).Acquire(t.Context(), Key)
	Want(t, err)
}

func (s Subject) slowRelease(t *testing.T) {
	l := s.locker(t)
	lease := Take(t, l)
	ctx, cancel := context.WithCancel(t.Context())
	returned := make(chan struct{})
	s.Tap.On(s.Unlock, func(_ context.Context, send func() error) error {
		cancel()
		<-returned
		return send()
	})
	err := lease.Release(ctx)
	close(returned)
	Want(t, err, lock.ErrUnknownOutcome)
	Want(t, l.Close())
	Take(t, s.locker(t))
}

func (s Subject) closing(t *testing.T) {
	holder, waiter := s.locker(t), s.locker(t)
	lease := Take(t, holder)
	result := s.Queue(t.Context(), t, waiter)
	Want(t, waiter.Close())
	Want(t, <-result, lock.ErrClosed)
	Want(t, holder.Close())
	Want(t, lease.Err(), lock.ErrClosed)
	Take(t, s.locker(t))
}

func (s Subject) free(t *testing.T) {
	l := s.locker(t)
	holders := func(want int) []lock.Holder {
		t.Helper()
		state, err := l.Inspect(t.Context(), Key)
		if err != nil || len(state.Holders) != want {
			t.Fatalf("Inspect = %+v, %v; want %d holders", state, err, want)
		}
		return state.Holders
	}
	lease := Take(t, l)
	earlier := holders(1)[0]
	Want(t, lease.Release(t.Context()))
	holders(0)
	if s.NoFree {
		Want(t, l.Free(t.Context(), Key, earlier), errors.ErrUnsupported)
		return
	}
	lease = Take(t, l) // on the same connection
	Want(t, l.Free(t.Context(), Key, earlier), lock.ErrNotHeld)
	Want(t, l.Free(t.Context(), Key, holders(1)[0]))
	holders(0)
	<-lease.Done()
	Want(t, lease.Err(), lock.ErrSessionExpired)
}

func (s Subject) events(t *testing.T) {
	l := s.locker(t)
	onRenewed, renewed := Await(lock.EventRenewed)
	onFailed, failed := Await(lock.EventRenewalFailed)
	onLost, lost := Await(lock.EventLost)
	onWaiting, waiting := Await(lock.EventWaiting)
	Take(t, l, onRenewed, onFailed, onLost)
	_, err := l.TryAcquire(t.Context(), Key)
	Want(t, err, lock.ErrHeld)
	result := s.Queue(t.Context(), t, l, onWaiting)
	<-renewed
	<-waiting
	s.Tap.LoseRequest(s.Check)
	Want(t, (<-failed).Err, sqltest.ErrCut)
	Want(t, (<-lost).Err, lock.ErrSessionExpired)
	Want(t, <-result)
}
