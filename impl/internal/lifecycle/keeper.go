// Package lifecycle implements the part of a lease that is the same on every backend:
// attempt, abandon, renew and release, with their errors and events.
//
// A locker has one [Keeper], which runs each Acquire as a [Call]. A lock that one
// request grants for a TTL implements [Claim] and uses [Call.Attempt]. A lock that is
// bound to a session acquires in its own way, implements [Hold] and uses [Call.Start].
package lifecycle

import (
	"container/list"
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Grace is how long a caller whose context has already ended still waits for a
// clean-up. A healthy backend answers within it, so a process that exits after a
// deferred Release leaves nothing behind.
const Grace = 500 * time.Millisecond

// errClosed is the reason with which Close ends a lease.
var errClosed = fmt.Errorf("%w: %w", lock.ErrLost, lock.ErrClosed)

// Keeper tracks the calls, leases and background work of one locker.
type Keeper struct {
	name    string
	clk     clock.Clock
	reached atomic.Bool
	server  serverCheck
	table   atomic.Value                 // a string; see SetTable
	address atomic.Pointer[lock.Address] // nil unless errors are redacted; see Lease.RedactWith
	idle    clock.Event                  // set once it is closed and nothing is running

	mu      sync.Mutex
	closed  bool
	running int       // calls and clean-ups
	waits   list.List // of context.CancelFunc, for waiting calls and running checks
	leases  list.List // of *Lease, until they end
}

// NewKeeper returns a Keeper whose errors begin with name.
func NewKeeper(name string, clk clock.Clock) *Keeper {
	return &Keeper{name: name, clk: clk, idle: clk.NewEvent()}
}

// SetTable sets lock.Event.Table for all later events.
func (k *Keeper) SetTable(name string) { k.table.Store(name) }

// Describe adds the locker's name, the operation and the key to err. Nil stays nil.
func (k *Keeper) Describe(verb, key string, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s: %s %q: %w", k.name, verb, key, err)
}

// Go runs f in the background. Close waits for it.
func (k *Keeper) Go(f func()) {
	k.enter()
	k.clk.Go(func() {
		defer k.exit()
		f()
	})
}

// Finish runs cleanUp to its end, whatever happens to ctx, and returns its error.
// If ctx ends first, Finish returns lock.ErrUnknownOutcome and cleanUp goes on in
// the background; see also [Grace]. cleanUp must set its own timeouts.
func (k *Keeper) Finish(ctx context.Context, cleanUp func(context.Context) error) error {
	k.enter()
	if ctx.Done() == nil {
		defer k.exit()
		return cleanUp(ctx)
	}
	var err error
	done := k.clk.NewEvent()
	detached := context.WithoutCancel(ctx)
	waitCtx, limit := ctx, clock.NoLimit
	if ctx.Err() != nil {
		waitCtx, limit = detached, Grace
	}
	k.clk.Go(func() {
		defer k.exit()
		defer done.Set()
		growStack(0)
		err = cleanUp(detached)
	})
	if done.Wait(waitCtx, limit) != nil {
		return inBackground(ctx)
	}
	return err
}

// growStack makes room for a client library's calls. The runtime would otherwise copy
// a new goroutine's stack in the middle of a request, which costs a twentieth of a Redis
// lock and unlock. The argument and the result keep the compiler from removing the array.
//
//go:noinline
func growStack(i int) byte {
	var room [7 << 10]byte
	return room[i]
}

// inBackground returns the error for a clean-up that is still running when ctx ends.
func inBackground(ctx context.Context) error {
	return fmt.Errorf("%w, it goes on in the background: %w", lock.ErrUnknownOutcome, ctx.Err())
}

// Close refuses further calls, ends all waits, releases all leases that have not
// ended, and waits for calls and clean-ups. It returns the releases that failed.
func (k *Keeper) Close() error {
	leases := k.markClosed()
	errs := make([]error, len(leases))
	for i, l := range leases { // all at once, so that an unresponsive server costs one timeout
		k.Go(func() { errs[i] = l.revoke() })
	}
	k.exit()
	_ = k.idle.Wait(context.Background(), clock.NoLimit) // every request has a timeout
	return errors.Join(errs...)
}

// markClosed cancels the waits and returns the leases to release. The caller must call exit.
func (k *Keeper) markClosed() (leases []*Lease) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.running++
	if k.closed {
		return nil
	}
	k.closed = true
	for e := k.waits.Front(); e != nil; e = e.Next() {
		e.Value.(context.CancelFunc)()
	}
	for e := k.leases.Front(); e != nil; e = e.Next() {
		leases = append(leases, e.Value.(*Lease))
	}
	return leases
}

// enter counts work that Close waits for, and reports whether the Keeper is open.
func (k *Keeper) enter() (open bool) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.running++
	return !k.closed
}

func (k *Keeper) exit() {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.running--
	if k.running == 0 && k.closed {
		k.idle.Set()
	}
}

// untilClosed returns a context that ends with its parent, with Close and with stop.
func (k *Keeper) untilClosed(parent context.Context) (ctx context.Context, stop func()) {
	ctx, cancel := context.WithCancel(parent)
	entry := k.add(&k.waits, cancel)
	if entry == nil {
		cancel()
	}
	return ctx, func() {
		cancel()
		k.remove(&k.waits, entry)
	}
}

// add appends v to one of the Keeper's lists. After Close it returns nil instead.
func (k *Keeper) add(to *list.List, v any) *list.Element {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.closed {
		return nil
	}
	return to.PushBack(v)
}

// remove undoes add. e may be nil.
func (k *Keeper) remove(from *list.List, e *list.Element) {
	if e != nil {
		k.mu.Lock()
		defer k.mu.Unlock()
		from.Remove(e)
	}
}
