package lock_test

import (
	"context"
	"slices"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// reporter refuses every call, with an event that tells the two methods apart.
type reporter struct{}

func (reporter) Acquire(ctx context.Context, _ string, opts ...lock.Option) (lock.Lease, error) {
	lock.NewRequest(opts...).Observer.Observe(ctx, lock.Event{Kind: lock.EventWaiting})
	return nil, lock.ErrNotAcquired
}

func (reporter) TryAcquire(ctx context.Context, _ string, opts ...lock.Option) (lock.Lease, error) {
	lock.NewRequest(opts...).Observer.Observe(ctx, lock.Event{Kind: lock.EventNotAcquired})
	return nil, lock.ErrNotAcquired
}

func TestObserve_addsToOtherObservers(t *testing.T) {
	var got []string
	named := func(name string) lock.Observer {
		return lock.ObserverFunc(func(_ context.Context, e lock.Event) { got = append(got, name+" "+string(e.Kind)) })
	}
	l := lock.Observe(lock.Observe(lock.Observe(reporter{}, named("inner")), nil), named("outer"))
	opts := []lock.Option{lock.WithObserver(named("call")), nil}
	_, _ = l.Acquire(t.Context(), "x", opts[:1]...)
	_, _ = l.TryAcquire(t.Context(), "x", opts[1:1]...)
	want := []string{"call waiting", "outer waiting", "inner waiting", "outer not acquired", "inner not acquired"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if opts[1] != nil {
		t.Error("Observe wrote into the caller's slice of options")
	}
}

func TestWithObserver_nil(t *testing.T) {
	if o := lock.NewRequest(lock.WithObserver(nil), lock.WithObserver(nil)).Observer; o != nil {
		t.Errorf("Observer = %v, want nil", o)
	}
}
