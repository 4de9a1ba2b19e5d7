package engine

import (
	"context"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Kind describes one kind of lock. Every field except Protocol is optional.
type Kind struct {
	// Protocol sends the lock's requests. It is nil for a latch, which grants nothing.
	Protocol Protocol
	// Waiting selects how waiters learn of a release.
	Waiting Waiting
	// Capacity tells a waiter [InQueue] how to see whether the lock is free.
	Capacity Capacity
	// Needs lists what the check of the server's settings must cover.
	Needs Needs
	// Reentrant allows lock.WithOwner.
	Reentrant bool
	// GrantEnqueues means that a refused Grant registers the waiter on the server, and that
	// Release removes it. Unlike the queue of [InQueue], this affects who gets the lock.
	GrantEnqueues bool
	// Drift returns the allowance for clock drift, which the holder subtracts from the TTL.
	Drift func(ttl time.Duration) time.Duration
	// Watchdog replaces the real one in an antipattern. It starts renewing l and returns
	// a function that is called when l ends.
	Watchdog func(l *Lease, r lock.Renewal) (stop func())
	// Wrap returns the lease that the caller of an antipattern gets in place of l.
	Wrap func(l *Lease) lock.Lease
}

// Waiting is a way for waiters to learn of a release.
type Waiting int

// The ways of waiting.
const (
	// Broadcast: waiters subscribe to the lock's channel, and a release wakes them all.
	Broadcast Waiting = iota
	// InQueue: waiters also join the queue "{key}:waiters", and a release wakes the first.
	InQueue
	// WakesWriters is Broadcast for readers: a reader's release also wakes a queued writer.
	WakesWriters
	// OwnChannel: each waiter subscribes to a channel of its own, and the protocol picks one.
	OwnChannel
	// Polling: waiters do not subscribe.
	Polling
)

// Protocol sends the requests of one kind of lock through a [Conn]. Each method is
// idempotent for a given [Spec].
type Protocol interface {
	// Grant tries once to take the lock.
	Grant(ctx context.Context, s Spec) (Outcome, error)
	// Renew resets the lease to a full TTL. It reports false if s does not hold the lock.
	Renew(ctx context.Context, s Spec) (bool, error)
	// Release frees the lock and notifies the waiters. It reports false if s does not hold
	// the lock. It also undoes a Grant that was [Aborted].
	Release(ctx context.Context, s Spec) (bool, error)
}

// retryTimer is a [Protocol] whose refusals do not always contain a PTTL.
type retryTimer interface {
	// RetryAfter returns when to try again if no release is announced. Zero means at once,
	// and a negative duration means unknown. Waiters [InQueue] do not call it.
	RetryAfter(ctx context.Context, s Spec, refused Outcome) (time.Duration, error)
}

// stateful is a [Protocol] that remembers something between the requests for one id.
type stateful interface {
	// ForOneID returns the Protocol that sends them.
	ForOneID() Protocol
}

// Outcome is the result of Grant.
type Outcome struct {
	Granted  bool
	Token    lock.Token
	HasToken bool
	// PTTL is the rest of the holder's lease after a refusal, in the form of Redis' PTTL.
	PTTL int64
	// NeedsNewID means that a release for this id may still be in flight. It would free
	// the next grant, so the next attempt must use another id.
	NeedsNewID bool
}
