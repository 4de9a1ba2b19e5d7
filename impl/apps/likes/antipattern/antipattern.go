// Package antipattern is wrong on purpose: its ways to combine a lock and a transaction are for
// lessons and tests. Do not import or copy them.
package antipattern

import (
	"context"
	"errors"

	"github.com/lockstep-sim/lockstep/impl/apps/likes"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
)

// ReleaseInside acquires and releases the lock inside the transaction. The next holder can
// read between the release and the commit, and misses the uncommitted like.
func ReleaseInside(ctx context.Context, s *likes.Service,
	locker lock.Locker, key string, l likes.Like) error {
	return s.InTx(ctx, func(ctx context.Context, tx *rowlock.Tx) error {
		return lock.Do(ctx, locker, key, func(ctx context.Context) error {
			return s.LikeIn(ctx, tx, l)
		})
	})
}

// Declarative hides the same mistake: the method locks and unlocks correctly, but an
// annotation, here [Transactional], wraps a transaction around it.
func Declarative(ctx context.Context, s *likes.Service, locker lock.Locker, key string, l likes.Like) error {
	method := lockAndLike(s, locker, key, l)
	return Transactional(s, method)(ctx)
}

func lockAndLike(s *likes.Service, locker lock.Locker, key string, l likes.Like) func(context.Context) error {
	return func(ctx context.Context) (err error) {
		lease, err := locker.Acquire(ctx, key)
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, lease.Release(ctx)) }()
		return s.LikeIn(ctx, current(ctx), l)
	}
}

// Transactional runs a method in a transaction, like the annotation of that name: it begins
// before the method starts and commits after it returns.
func Transactional(s *likes.Service, method func(context.Context) error) func(context.Context) error {
	return func(ctx context.Context) error {
		return s.InTx(ctx, func(ctx context.Context, tx *rowlock.Tx) error {
			return method(context.WithValue(ctx, txKey{}, tx))
		})
	}
}

type txKey struct{}

// current returns the transaction that Transactional has begun.
func current(ctx context.Context) *rowlock.Tx { return ctx.Value(txKey{}).(*rowlock.Tx) }

// EarlySnapshot releases the lock after the commit, as it should, but reads in the
// transaction before it has the lock. At repeatable read that fixes its snapshot, so it
// misses what the previous holder commits.
func EarlySnapshot(ctx context.Context, s *likes.Service, locker lock.Locker, key string, l likes.Like) error {
	var lease lock.Lease
	err := s.InTx(ctx, func(ctx context.Context, tx *rowlock.Tx) (err error) {
		if _, err = s.Total(ctx, tx, l.Post); err != nil { // for the page
			return err
		}
		if lease, err = locker.Acquire(ctx, key); err != nil {
			return err
		}
		return s.LikeIn(ctx, tx, l)
	})
	if lease != nil {
		err = errors.Join(err, lease.Release(ctx))
	}
	return err
}
