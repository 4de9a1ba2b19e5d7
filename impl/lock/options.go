package lock

import "time"

// Option changes one Acquire or TryAcquire.
type Option func(*Request)

// Request holds the options of one call. Implementations read it;
// callers use the option functions.
type Request struct {
	// TTL is the lease time for this grant; 0 means the Locker's own.
	TTL time.Duration
	// Fixed means that the lease is not renewed in the background.
	Fixed bool
	// Owner asks for re-entry under this identity; empty means a fresh one.
	Owner string
	// Observer receives the events of this call and its lease; it may be nil.
	Observer Observer
}

// WithTTL sets the lease time of this grant. Renewal continues as configured.
func WithTTL(d time.Duration) Option {
	return func(r *Request) { r.TTL = d }
}

// WithFixedLease grants the lock for at most d and turns the watchdog off, as
// an explicit leaseTime does in Redisson. To set the lease time and keep
// renewal, use [WithTTL]. With a d of zero or less, the call returns [ErrInvalid].
func WithFixedLease(d time.Duration) Option {
	return func(r *Request) { r.TTL, r.Fixed = d, true }
}

// WithOwner names the owner for locks that can be re-entered: a second acquire
// with the same owner succeeds at once. Goroutines have no identity, hence the
// explicit value. Locks that are not reentrant return [ErrInvalid].
func WithOwner(owner string) Option {
	return func(r *Request) { r.Owner = owner }
}

// NewRequest applies opts.
func NewRequest(opts ...Option) Request {
	if len(opts) == 0 {
		return Request{} // r below escapes to the heap
	}
	var r Request
	for _, o := range opts {
		o(&r)
	}
	return r
}
