package locktest

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// recorder collects the events of one call and its lease.
type recorder struct {
	mu     sync.Mutex
	events []lock.Event
}

// Observe implements lock.Observer.
func (r *recorder) Observe(_ context.Context, e lock.Event) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.events = append(r.events, e)
}

// only returns the events of the given kinds, in the order of their arrival.
func (r *recorder) only(kinds ...lock.EventKind) []lock.Event {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(r.events), func(e lock.Event) bool { return !slices.Contains(kinds, e.Kind) })
}

// awaitEvent waits for an event of the given kind.
func (e *env) awaitEvent(r *recorder, kind lock.EventKind) error {
	return e.eventually(fmt.Sprintf("the event %q", kind), waitLimit+e.caps.TTL, func() bool { return len(r.only(kind)) > 0 })
}

// slowRequest is the time after which a first request may have timed out. Acquire then
// retries, and reports that it waits even though the lock is free.
const slowRequest = 50 * time.Millisecond

// wantEvents expects exactly the given events, apart from renewals and warnings.
// Each Err must match with errors.Is; Key and Duration of want are ignored.
func (e *env) wantEvents(r *recorder, want ...lock.Event) error {
	if err := e.awaitEvent(r, want[len(want)-1].Kind); err != nil {
		return err
	}
	got := r.only(lock.EventWaiting, lock.EventAcquired, lock.EventNotAcquired, lock.EventLost, lock.EventReleased)
	if want[0].Kind == lock.EventAcquired && got[0].Kind == lock.EventWaiting && got[0].Duration >= slowRequest {
		got = got[1:]
	}
	matches := func(got, want lock.Event) bool {
		return got.Kind == want.Kind && got.Key == key && got.Owner == want.Owner && got.Duration >= 0 && errors.Is(got.Err, want.Err)
	}
	if !slices.EqualFunc(got, want, matches) {
		return fmt.Errorf("events of %q = %+v, want the kinds, owners and errors of %+v", key, got, want)
	}
	return nil
}

func callEvents(e *env) {
	var holder, refused, waiter recorder
	a, b := e.client(), e.client()
	lease := e.mustAcquire(a, key, lock.WithObserver(&holder))
	must(e.wantRefused(b, key, lock.WithObserver(&refused)))
	next := e.start(e.t.Context(), lock.Observe(b, &waiter), key)
	must(e.awaitEvent(&waiter, lock.EventWaiting), e.release(lease), next.granted(waitLimit))
	first, second := lease.Owner(), next.lease.Owner()
	must(
		e.release(next.lease),
		e.wantEvents(&holder, lock.Event{Kind: lock.EventAcquired, Owner: first}, lock.Event{Kind: lock.EventReleased, Owner: first}),
		e.wantEvents(&refused, lock.Event{Kind: lock.EventNotAcquired, Err: lock.ErrNotAcquired}),
		e.wantEvents(&waiter, lock.Event{Kind: lock.EventWaiting},
			lock.Event{Kind: lock.EventAcquired, Owner: second}, lock.Event{Kind: lock.EventReleased, Owner: second}),
	)
}

func leaseEvents(e *env) {
	var r recorder
	l, crash := e.crashableClient()
	lease := e.mustAcquire(l, key, lock.WithObserver(&r))
	if !e.caps.NoRenew && !e.caps.Unbounded {
		must(e.awaitEvent(&r, lock.EventRenewed))
	}
	crash()
	must(e.awaitLoss(lease, waitLimit+e.caps.TTL))
	_ = lease.Release(e.t.Context()) // it fails, and must not report a second end
	must(
		e.wantEvents(&r, lock.Event{Kind: lock.EventAcquired, Owner: lease.Owner()},
			lock.Event{Kind: lock.EventLost, Owner: lease.Owner(), Err: lease.Err()}),
		e.wantAcquirable("after its holder crashed"),
	)
}
