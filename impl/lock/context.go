package lock

import "context"

// LeaseFor returns the lease of the lock named key from ctx, however many other
// locks were taken inside it. Of two leases with that key it returns the inner one.
// It reports false if there is none; see [LeaseFrom] for how a lease gets into ctx.
func LeaseFor(ctx context.Context, key string) (Lease, bool) {
	lease, ok := ctx.Value(namedLease(key)).(Lease)
	return lease, ok
}

// namedLease is the context key of the lease of one lock.
type namedLease string

// leaseContext carries a lease under leaseKey and under its namedLease.
type leaseContext struct {
	context.Context
	lease Lease
}

func (c *leaseContext) Value(key any) any {
	if name, ok := key.(namedLease); ok && string(name) == c.lease.Key() || key == (leaseKey{}) {
		return c.lease
	}
	return c.Context.Value(key)
}
