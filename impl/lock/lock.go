package lock

import (
	"context"
	"time"
)

// Locker grants leases on named locks. Implementations are safe for concurrent
// use by any number of goroutines.
type Locker interface {
	// Acquire waits until it is granted the lock named key, or ctx ends. The
	// context limits only the wait: the lease lasts until it is released or lost,
	// whatever happens to ctx.
	//
	// Once the backend has been reached, Acquire waits through lost connections.
	// Refused credentials and missing permissions are errors at once.
	//
	// A failed Acquire leaves no key, queue entry or session of its own behind,
	// unless the error is also [ErrUnknownOutcome]. A context error is joined to
	// [ErrNotAcquired], so errors.Is finds both. If the wait ran out on a busy
	// lock, and not in an outage, the error is also [ErrHeld].
	Acquire(ctx context.Context, key string, opts ...Option) (Lease, error)

	// TryAcquire makes one attempt and never waits for the holder. A failed
	// attempt is [ErrNotAcquired], and also [ErrHeld] if somebody else has the lock.
	TryAcquire(ctx context.Context, key string, opts ...Option) (Lease, error)
}

// Lease is one grant of a lock to one owner. It is never reused: a second grant
// is a second Lease with another owner. All methods are safe for concurrent use.
type Lease interface {
	// Key returns the name of the lock as it was given to Acquire.
	Key() string

	// Owner returns the random id of this grant, as stored in the backend.
	Owner() string

	// Token returns the fencing token captured at the grant. It is larger than that
	// of every earlier grant of the same lock. ok is false where the backend
	// cannot give one.
	Token() (token Token, ok bool)

	// Deadline returns the local time at which the lease ends unless it is renewed,
	// counted from before the last successful request was sent, so that it is
	// never later than the backend's own. It is zero where the backend does
	// not end leases by time.
	Deadline() time.Time

	// Done is closed when the lease has ended: by its release, by its definite
	// loss, or because Deadline has passed without a renewal.
	Done() <-chan struct{}

	// Err returns nil while the lease lasts, and then why it ended:
	// [ErrReleased], [ErrLost] or [ErrSessionExpired].
	//
	// Like a context, Done and Err follow a timer. A process that resumes after a
	// pause can run a moment before that timer does; Deadline does not lag.
	Err() error

	// Release frees the lock and ends the lease. It returns [ErrNotHeld]
	// when the lease had ended before: the work may have overlapped with that
	// of another holder and must be treated so. Any other error means that the
	// backend may still hold the lock until its time runs out. On Redis and
	// in a lock table, another call then tries again.
	//
	// Every request has a time limit, so ctx needs no deadline. If ctx ends first,
	// Release returns [ErrUnknownOutcome] and finishes in the background. A ctx that
	// had already ended, as often in a deferred call, waits up to half a second.
	Release(ctx context.Context) error
}

// Renewer is implemented by leases that can be renewed manually.
type Renewer interface {
	// Renew asks the backend for a full TTL from now. It returns [ErrNotHeld]
	// when the lock no longer belongs to this lease.
	Renew(ctx context.Context) error
}

// Token is a fencing token: a number that only grows from grant to grant of one
// lock. See Martin Kleppmann, "How to do distributed locking" (8 February 2016).
type Token uint64
