package lock_test

import (
	"context"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// fenced gives every lease the token 7.
type fenced struct{ lock.Locker }

type fencedLease struct{ lock.Lease }

func (fencedLease) Token() (lock.Token, bool) { return 7, true }

func (f fenced) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	lease, err := f.Locker.Acquire(ctx, key, opts...)
	return fencedLease{lease}, err
}

// wantLease expects a live lease in ctx. Token 0 stands for none.
func wantLease(ctx context.Context, t *testing.T, key string, token lock.Token) {
	t.Helper()
	if lease, ok := lock.LeaseFrom(ctx); !ok || lease.Key() != key || lease.Err() != nil {
		t.Errorf("LeaseFrom = %v, %v, want a live lease of %q", lease, ok, key)
	}
	if got, ok := lock.TokenFrom(ctx); got != token || ok != (token != 0) {
		t.Errorf("TokenFrom = %d, %v, want %d", got, ok, token)
	}
}

func TestLeaseFrom_noLease(t *testing.T) {
	_, hasLease := lock.LeaseFrom(t.Context())
	if _, hasToken := lock.TokenFrom(t.Context()); hasLease || hasToken {
		t.Errorf("lease: %v, token: %v", hasLease, hasToken)
	}
}

// The inner lock has no tokens, and must not borrow that of the outer one.
func TestLeaseFrom_nestedDo(t *testing.T) {
	err := lock.Do(t.Context(), fenced{newLocal()}, "outer", func(outer context.Context) error {
		return lock.Do(outer, newLocal(), "inner", func(inner context.Context) error {
			wantLease(outer, t, "outer", 7)
			wantLease(inner, t, "inner", 0)
			return nil
		})
	})
	if err != nil {
		t.Error(err)
	}
}

func TestLeaseFrom_doTx(t *testing.T) {
	l := newLocal()
	begin := func(ctx context.Context) (*fakeTx, error) {
		wantLease(ctx, t, "x", 7)
		return &fakeTx{locker: l}, nil
	}
	err := lock.DoTx(t.Context(), fenced{l}, "x", begin, func(ctx context.Context, _ *fakeTx) error {
		wantLease(ctx, t, "x", 7)
		return nil
	})
	if err != nil {
		t.Error(err)
	}
}

func TestLeaseFrom_guard(t *testing.T) {
	type order struct{ ID int }
	ship, err := lock.Guard(fenced{newLocal()}, "order:{id}", func(ctx context.Context, _ order) (bool, error) {
		wantLease(ctx, t, "order:3", 7)
		return true, nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if ran, err := ship(t.Context(), order{3}); !ran || err != nil {
		t.Errorf("ran: %v, error %v", ran, err)
	}
}
