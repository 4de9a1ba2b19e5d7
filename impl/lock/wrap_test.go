package lock_test

import (
	"context"
	"errors"
	"io"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

var errInner = errors.New("the inner locker was called")

type (
	closes    struct{}
	releases  struct{}
	inspects  struct{ lock.Inspector }
	innerLock = *local
)

func (closes) Close() error                                          { return errInner }
func (releases) ReleaseAs(context.Context, string, string) error     { return errInner }
func (inspects) Inspect(context.Context, string) (lock.State, error) { return lock.State{}, errInner }

// reached lists the optional interfaces through which l reaches the inner locker.
func reached(l lock.Locker) (names string) {
	if c, ok := l.(io.Closer); ok && c.Close() == errInner {
		names += "C"
	}
	if i, ok := l.(lock.Inspector); ok {
		if _, err := i.Inspect(context.Background(), "k"); err == errInner {
			names += "I"
		}
	}
	if r, ok := l.(lock.Releaser); ok && r.ReleaseAs(context.Background(), "k", "A") == errInner {
		names += "R"
	}
	return names
}

func TestObserveWithin_keepInterfaces(t *testing.T) {
	l := newLocal()
	for want, inner := range map[string]lock.Locker{
		"": l,
		"C": struct {
			innerLock
			closes
		}{innerLock: l},
		"I": struct {
			innerLock
			inspects
		}{innerLock: l},
		"R": struct {
			innerLock
			releases
		}{innerLock: l},
		"CI": struct {
			innerLock
			closes
			inspects
		}{innerLock: l},
		"CR": struct {
			innerLock
			closes
			releases
		}{innerLock: l},
		"IR": struct {
			innerLock
			inspects
			releases
		}{innerLock: l},
		"CIR": struct {
			innerLock
			closes
			inspects
			releases
		}{innerLock: l},
	} {
		wrapped := lock.Within(nil, lock.Observe(inner, nil), -time.Second)
		if got := reached(wrapped); got != want {
			t.Errorf("a locker with %q has %q when wrapped", want, got)
		}
		lease, err := wrapped.Acquire(t.Context(), want+"k")
		if err != nil {
			t.Fatal(err)
		}
		if _, err := wrapped.Acquire(t.Context(), want+"k"); !errors.Is(err, lock.ErrNotAcquired) {
			t.Errorf("%q: Acquire of a held lock = %v, want no wait", want, err)
		}
		_ = lease.Release(t.Context())
	}
}
