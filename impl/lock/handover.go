package lock

import (
	"context"
	"fmt"
)

// Releaser is implemented by lockers that can release a grant of another process,
// as in a job queue where the producer locks and the worker unlocks. Locks that
// live with a session or a transaction cannot.
type Releaser interface {
	// ReleaseAs releases key if it still belongs to the grant whose [Lease.Owner]
	// is owner. Otherwise it returns [ErrNotHeld], as it does for a grant that was
	// taken with [WithOwner]. An empty key or owner is [ErrInvalid]; a request
	// without an answer is [ErrUnknownOutcome].
	//
	// The original Lease is not told. Take it with [WithFixedLease], and pass it to
	// [HandOver] once its owner id has been sent.
	ReleaseAs(ctx context.Context, key, owner string) error
}

// HandOver leaves a lock to the process that will call [Releaser.ReleaseAs] with its
// owner id. It ends the lease with [ErrReleased] and sends no request: the lock stays
// taken until that release or its expiry. Nothing renews it any more, closing its
// locker leaves it alone, and Release does nothing, so a deferred Release is safe.
//
// The error is [ErrNotHeld] if the lease has ended, and [ErrInvalid] if no other
// process could release it.
func HandOver(lease Lease) error {
	if l, ok := lease.(interface{ HandOver() error }); ok {
		return l.HandOver()
	}
	return fmt.Errorf("hand over %q: %w: this kind of lease does not support that", lease.Key(), ErrInvalid)
}
