package survival

import (
	"context"
	"errors"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// settle gives a call that has reported its wait the time to subscribe or watch.
// The cases also pass if that takes longer.
const settle = 50 * time.Millisecond

// under binds a case to one kind of outage.
func under(fault func(*proxy), play func(w *world, fail func())) func(*world) {
	return func(w *world) { play(w, func() { fault(w.proxy) }) }
}

// queue lets the victim wait behind the rival.
func (w *world) queue() (holder, waiter *call) {
	w.Helper()
	holder = w.rival().granted()
	waiter = w.acquire().waiting()
	waiter.keepsWaiting(settle)
	return holder, waiter
}

// waiterRetries releases the lock while the waiter cannot hear of it.
func waiterRetries(w *world, fail func()) {
	holder, waiter := w.queue()
	fail()
	released := begin(func() error { return holder.lease.Release(w.Context()) })
	waiter.keepsWaiting(outage)
	w.proxy.heal()
	must(w.T, await(w.T, "Release", released))
	waiter.granted().follows(holder)
	w.uses(waiter)
}

// newcomerRetries makes a client's first call during the outage.
func newcomerRetries(w *world, fail func()) {
	fail()
	c := w.acquire()
	c.keepsWaiting(outage)
	c.nth(0, lock.EventWarning, lock.EventNotAcquired)
	w.proxy.heal()
	w.uses(c.granted())
}

// holderNoticesLoss cuts a holder off until it has lost the lock to the rival.
func holderNoticesLoss(w *world, fail func()) {
	holder := w.acquire().granted()
	next := w.rival().waiting()
	fail()
	holder.noticesLossBy(time.Now().Add(w.noticesSilence(brisk)))
	if w.pinned {
		w.proxy.heal() // the server keeps the lock until it sees the connection end
	}
	next.granted().follows(holder)
	if overlap := holder.lease.Deadline().Sub(next.nth(0, lock.EventAcquired).at); overlap > 0 {
		w.Errorf("the successor started %v before the holder's deadline", overlap)
	}
	w.proxy.heal()
	w.spares(holder, next)
	w.finish(w.acquire().granted())
}

// spares checks that releasing a lost lease does not harm its successor.
func (w *world) spares(lost, next *call) {
	w.Helper()
	wantErr(w.T, "Release of a lost lease", lost.release(), lock.ErrNotHeld)
	w.excludes(next)
	must(w.T, next.release())
}

func waiterGivesUp(w *world, fail func()) {
	holder, waiter := w.queue()
	fail()
	waiter.cancel()
	wantErr(w.T, "Acquire", waiter.result(), lock.ErrNotAcquired, context.Canceled)
	w.proxy.heal()
	must(w.T, holder.release())
}

// busyIsHeld checks that a caller can distinguish a wait on a busy lock from an outage.
func busyIsHeld(w *world) {
	holder, waiter := w.queue()
	cancelled := time.Now()
	waiter.cancel()
	err := waiter.result()
	want := lock.ErrHeld
	// A server that takes longer than lifecycle.Grace to confirm the leave rightly counts as an outage.
	if took := time.Since(cancelled); took >= lifecycle.Grace && !errors.Is(err, lock.ErrHeld) {
		w.Logf("leaving the queue took %v", took)
		want = lock.ErrUnknownOutcome
	}
	wantErr(w.T, "Acquire", err, lock.ErrNotAcquired, context.Canceled, want)
	must(w.T, holder.release())
}

func outageIsNotHeld(w *world, fail func()) {
	holder, waiter := w.queue()
	warnings := len(waiter.seen(lock.EventWarning))
	fail()
	waiter.keepsWaiting(outage)
	if w.polls {
		waiter.nth(warnings, lock.EventWarning)
	}
	waiter.cancel()
	if err := waiter.result(); !errors.Is(err, context.Canceled) || errors.Is(err, lock.ErrHeld) {
		w.Errorf("Acquire = %v, want context.Canceled without ErrHeld", err)
	}
	w.proxy.heal()
	must(w.T, holder.release())
}

func tryIsNotHeld(w *world, fail func()) {
	w.finish(w.acquire().granted())
	fail()
	if err := w.try(w.victim); !errors.Is(err, lock.ErrNotAcquired) || errors.Is(err, lock.ErrHeld) {
		w.Errorf("TryAcquire = %v, want ErrNotAcquired without ErrHeld", err)
	}
}

func releaseHeedsContext(w *world) {
	holder := w.acquire().granted()
	w.proxy.hang()
	ctx, cancel := context.WithTimeout(w.Context(), 100*time.Millisecond)
	defer cancel()
	began := time.Now()
	err := await(w.T, "Release", begin(func() error { return holder.lease.Release(ctx) }))
	wantErr(w.T, "Release", err, lock.ErrUnknownOutcome, context.DeadlineExceeded)
	if time.Since(began) >= calm.timeout {
		w.Error("Release waited for the request timeout")
	}
	w.proxy.heal()
	holder.nth(0, lock.EventReleased)
}

// closeReturns closes a client that holds the lock and also waits for it.
func closeReturns(w *world, fail func()) {
	holder := w.acquire().granted()
	waiter := w.acquire().waiting()
	waiter.keepsWaiting(settle)
	fail()
	_ = w.close() // its releases may fail
	wantErr(w.T, "Acquire", waiter.result(), lock.ErrClosed)
	if holder.lease.Err() == nil {
		w.Error("the lease outlives Close")
	}
}
