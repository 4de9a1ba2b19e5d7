// Package locktest is for tests of your own lock: a conformance suite for implementations of
// lock.Locker, in the style of testing/fstest.
//
//	func TestConformance(t *testing.T) {
//		locktest.Run(t, locktest.Suite{
//			Capabilities: locktest.Capabilities{TTL: 3 * time.Second, Fencing: true},
//			Start: func(t *testing.T) locktest.Backend {
//				server := startServer(t)
//				return locktest.Backend{Client: func(t *testing.T) (lock.Locker, func()) {
//					conn := server.connect(t)
//					return mylock.New(conn), conn.Close
//				}}
//			},
//		})
//	}
//
// A lock with other methods needs an adapter of about twenty lines. The suite waits for
// conditions and for leases to expire; it does not sleep and hope. With an in-process backend,
// Suite.In can be synctest.Test: the suite then takes no real time, and its bounds are exact.
// Faults that are specific to one backend are left to its own tests.
package locktest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Suite is an implementation under test.
type Suite struct {
	Capabilities Capabilities

	// Start returns a fresh backend, which ends with t.
	Start func(t *testing.T) Backend

	// In runs each test in an environment such as synctest.Test. Nil runs it directly.
	In func(t *testing.T, test func(t *testing.T))
}

// Backend is what clients connect to.
type Backend struct {
	// Client returns a Locker with its own connection, like another process, which ends
	// with t. Its leases last for Capabilities.TTL and are renewed, unless NoRenew is set.
	// After crash, nothing that it sends reaches the backend, not even renewals. If crash
	// is nil, the checks that need it are skipped.
	Client func(t *testing.T) (l lock.Locker, crash func())

	// Left lists the locks, queues and sessions of waiters in the backend, but not token
	// counters and the like. It is called when nobody holds or waits. Nil skips that check.
	Left func(t *testing.T) []string

	// Waiting returns the number of waiters for key. If nil, their order is not checked.
	Waiting func(t *testing.T, key string) int
}

// Capabilities are what an implementation promises beyond the contract.
type Capabilities struct {
	// TTL is how long a lease lasts without renewal. The suite waits several TTLs, so keep
	// it short, but long enough to survive a renewal that is a third of it late.
	TTL time.Duration

	// Grace is how much longer than the TTL the backend may take to get past a crashed
	// holder or waiter. Zero means another TTL.
	Grace time.Duration

	// Fencing: every lease has a token, larger than those before.
	Fencing bool

	// Fair: waiters are served in the order of their arrival.
	Fair bool

	// Reentrant: lock.WithOwner enters again.
	Reentrant bool

	// SessionBound: leases last as long as their shared session, and take no TTL options.
	SessionBound bool

	// Unbounded: leases have no deadline, and end with their connection.
	Unbounded bool

	// NoRenew: leases are not renewed in the background, and end after the TTL.
	// A lease that implements lock.Renewer is checked with or without it.
	NoRenew bool

	// ReportsHeld: TryAcquire returns lock.ErrHeld for a held lock, and never in
	// an outage.
	ReportsHeld bool

	// Events: lock.WithObserver receives the events of a call and its lease.
	Events bool

	// FinishesRelease: Release frees the lock even if its context has ended.
	FinishesRelease bool

	// Inspects: the lockers implement lock.Inspector.
	Inspects bool

	// Closes: the lockers implement io.Closer as lock.Client describes it, and
	// may be closed more than once.
	Closes bool
}

func (c Capabilities) grace() time.Duration { return cmp.Or(c.Grace, c.TTL) }

// waitLimit limits the wait for something that should happen at once.
const waitLimit = 30 * time.Second

// Run runs each check that applies to the capabilities as a subtest, on a fresh backend.
func Run(t *testing.T, s Suite) {
	t.Helper()
	in := s.In
	if in == nil {
		in = func(t *testing.T, test func(t *testing.T)) { test(t) }
	}
	for _, c := range checks {
		if c.when != nil && !c.when(s.Capabilities) {
			continue
		}
		t.Run(c.name, func(t *testing.T) {
			in(t, func(t *testing.T) {
				if err := c.on(t, s); err != nil {
					t.Error(err)
				}
			})
		})
	}
}

// check is one rule of the contract.
type check struct {
	name string
	// when says for which capabilities it applies. Nil means always.
	when func(Capabilities) bool
	// run calls must or fatalf if the rule is broken.
	run func(e *env)
}

// on runs the check on a new backend and looks for leftovers.
func (c check) on(t *testing.T, s Suite) (err error) {
	e := &env{t: t, caps: s.Capabilities, backend: s.Start(t)}
	defer e.cleanUp()
	defer func() {
		if r := recover(); r != nil {
			f, ok := r.(failure)
			if !ok {
				panic(r)
			}
			err = f.err
		}
	}()
	c.run(e)
	return e.awaitClean()
}

// failure is the panic that ends a check. The checks do not use t.Fatal, so that this
// package's tests can expect a failure from a wrong lock.
type failure struct{ err error }

// fatalf ends the check. Only the check's goroutine may call it, or must and mustIn.
func fatalf(format string, args ...any) { must(fmt.Errorf(format, args...)) }

// must ends the check unless all errs are nil.
func must(errs ...error) {
	if err := errors.Join(errs...); err != nil {
		panic(failure{err})
	}
}

// mustIn is must with a description of the situation.
func mustIn(situation string, err error) {
	if err != nil {
		fatalf("%s: %w", situation, err)
	}
}

// env is the backend of one check.
type env struct {
	t       *testing.T
	caps    Capabilities
	backend Backend
	leases  []lock.Lease
	waiting []*attempt
}

// cleanUp ends the leases and waits of a failed check, so that they cannot disturb the next.
func (e *env) cleanUp() {
	ctx := context.WithoutCancel(e.t.Context())
	for _, lease := range e.leases {
		_ = lease.Release(ctx) // most have been released before
	}
	for _, a := range e.waiting {
		a.cancel()
		<-a.done
		if a.lease != nil {
			_ = a.lease.Release(ctx)
		}
	}
}

// key is the lock of most checks.
const key = "locktest:order:1"

// crashableClient skips the check if clients cannot crash.
func (e *env) crashableClient() (l lock.Locker, crash func()) {
	l, crash = e.backend.Client(e.t)
	if crash == nil {
		e.t.Skip("Backend.Client gives no way to crash")
	}
	return l, crash
}

func (e *env) client() lock.Locker {
	l, _ := e.backend.Client(e.t)
	return l
}

// ctx returns a context that ends after waitLimit, or with the test.
func (e *env) ctx() context.Context {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(e.t.Context()), waitLimit)
	e.t.Cleanup(cancel)
	return ctx
}

// acquire waits for the lock.
func (e *env) acquire(l lock.Locker, key string, opts ...lock.Option) (lock.Lease, error) {
	ctx, cancel := context.WithCancel(e.ctx())
	defer cancel()
	lease, err := l.Acquire(ctx, key, opts...)
	if err != nil {
		return nil, fmt.Errorf("Acquire(%q) = %w, want a lease", key, err)
	}
	e.leases = append(e.leases, lease)
	return lease, nil
}

func (e *env) mustAcquire(l lock.Locker, key string, opts ...lock.Option) lock.Lease {
	lease, err := e.acquire(l, key, opts...)
	must(err)
	return lease
}

// awaitClean waits until the backend has no leftovers, at most until a lease would expire.
func (e *env) awaitClean() error {
	if e.backend.Left == nil {
		return nil
	}
	var left []string
	err := e.eventually("the backend is clean", e.caps.TTL+e.caps.grace(), func() bool {
		left = e.backend.Left(e.t)
		return len(left) == 0
	})
	if err != nil {
		return fmt.Errorf("left behind: %q", left)
	}
	return nil
}

// eventually polls until the condition holds.
func (e *env) eventually(what string, limit time.Duration, condition func() bool) error {
	timeout, poll := time.After(limit), time.Tick(max(limit/1000, time.Millisecond))
	for !condition() {
		select {
		case <-poll:
		case <-timeout:
			return fmt.Errorf("not within %v: %s", limit, what)
		}
	}
	return nil
}

// release releases the leases and expects no error.
func (e *env) release(leases ...lock.Lease) error {
	for _, lease := range leases {
		ctx, cancel := context.WithCancel(e.ctx())
		err := lease.Release(ctx)
		cancel()
		if err != nil {
			return fmt.Errorf("Release of %q = %w, want nil", lease.Key(), err)
		}
	}
	return nil
}
