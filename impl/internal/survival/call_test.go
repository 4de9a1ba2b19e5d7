package survival

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// call is an Acquire that runs in the background, with its lease and its events.
type call struct {
	t      *testing.T
	cancel context.CancelFunc
	done   chan struct{}
	lease  lock.Lease // valid after done
	err    error      // valid after done

	mu      sync.Mutex
	events  []event
	changed chan struct{}
}

type event struct {
	lock.Event
	at time.Time
}

func acquire(t *testing.T, l lock.Locker, key string) *call {
	ctx, cancel := context.WithCancel(t.Context())
	c := &call{t: t, cancel: cancel, done: make(chan struct{}), changed: make(chan struct{}, 1)}
	go func() {
		defer close(c.done)
		c.lease, c.err = l.Acquire(ctx, key, lock.WithObserver(c))
	}()
	t.Cleanup(func() {
		if t.Failed() {
			t.Log("events of a call:", c.seen())
		}
	})
	return c
}

func (e event) String() string {
	return fmt.Sprintf("\n%s %s: %v", e.at.Format("04:05.000"), e.Kind, e.Err)
}

// Observe implements lock.Observer.
func (c *call) Observe(_ context.Context, e lock.Event) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.events = append(c.events, event{e, time.Now()})
	select {
	case c.changed <- struct{}{}:
	default:
	}
}

// seen returns the events of the given kinds so far, or all if none is given.
func (c *call) seen(kinds ...lock.EventKind) []event {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(c.events), func(e event) bool {
		return len(kinds) > 0 && !slices.Contains(kinds, e.Kind)
	})
}

// nth waits for the n-th event of the given kinds, counted from 0.
func (c *call) nth(n int, kinds ...lock.EventKind) event {
	c.t.Helper()
	for end := time.After(hangLimit); len(c.seen(kinds...)) <= n; {
		select {
		case <-c.changed:
		case <-end:
			c.t.Fatalf("no event of %q after %v", kinds, hangLimit)
		}
	}
	return c.seen(kinds...)[n]
}

// renewal waits for the next renewal and reports false if the lease is lost instead.
func (c *call) renewal() bool {
	c.t.Helper()
	return c.nth(len(c.seen(lock.EventRenewed)), lock.EventRenewed, lock.EventLost).Kind == lock.EventRenewed
}

// waiting returns once the call has to wait.
func (c *call) waiting() *call {
	c.t.Helper()
	if e := c.nth(0, lock.EventWaiting, lock.EventAcquired, lock.EventNotAcquired); e.Kind != lock.EventWaiting {
		c.t.Fatalf("Acquire did not wait: %v", e)
	}
	return c
}

// keepsWaiting checks that the call does not return for d.
func (c *call) keepsWaiting(d time.Duration) {
	c.t.Helper()
	select {
	case <-c.done:
		c.t.Fatalf("Acquire stopped waiting, with error %v", c.err)
	case <-time.After(d):
	}
}

func (c *call) result() error {
	c.t.Helper()
	await(c.t, "Acquire", c.done)
	return c.err
}

// granted waits until the call has the lock.
func (c *call) granted() *call {
	c.t.Helper()
	must(c.t, c.result())
	return c
}

func (c *call) release() error {
	c.t.Helper()
	return await(c.t, "Release", begin(func() error { return c.lease.Release(c.t.Context()) }))
}

// noticesLossBy checks that the holder learns of its loss by the given time.
func (c *call) noticesLossBy(limit time.Time) {
	c.t.Helper()
	if late := c.nth(0, lock.EventLost).at.Sub(limit); late > slack {
		c.t.Errorf("the holder learned of its loss %v later than documented", late)
	}
	await(c.t, "Done", c.lease.Done())
	if err := c.lease.Err(); !errors.Is(err, lock.ErrLost) && !errors.Is(err, lock.ErrSessionExpired) {
		c.t.Errorf("Err = %v, want ErrLost or ErrSessionExpired", err)
	}
}

// follows checks that c has a larger fencing token than an earlier grant.
func (c *call) follows(earlier *call) {
	c.t.Helper()
	before, ok := earlier.lease.Token()
	if after, _ := c.lease.Token(); ok && after <= before {
		c.t.Errorf("token %d follows token %d", after, before)
	}
}
