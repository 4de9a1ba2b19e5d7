package lock_test

import (
	"testing"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// namedLease is a lease that never ends.
type namedLease struct {
	lock.Lease
	key string
}

func (l *namedLease) Key() string { return l.key }
func (*namedLease) OnEnd(func())  {}

func TestLeaseFor_nested(t *testing.T) {
	leases := []*namedLease{{key: "a"}, {key: "b"}, {key: "b"}, {key: "c"}}
	ctx := t.Context()
	for _, lease := range leases {
		inner, stop := lock.WithLease(ctx, lease)
		defer stop()
		ctx = inner
	}
	for key, want := range map[string]lock.Lease{"a": leases[0], "b": leases[2], "c": leases[3], "d": nil, "": nil} {
		if got, ok := lock.LeaseFor(ctx, key); got != want || ok != (want != nil) {
			t.Errorf("LeaseFor(%q) = %p, %v; want %p", key, got, ok, want)
		}
	}
}
