package lock

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
)

// Tx is a transaction, such as *sql.Tx.
type Tx interface {
	Commit() error
	Rollback() error
}

// DoTx runs fn in a transaction while holding the lock named key. It begins after the lock
// is granted and releases after the commit, so each holder sees its predecessor's writes. In
// the opposite order two holders can act on the same old state. fn must therefore read within
// the transaction, and not rely on earlier reads.
//
// The transaction is committed if fn returns nil and the lease has not ended. Otherwise it is
// rolled back, also if fn panics. begin starts it, with a context that ends with the lease:
//
//	func(ctx context.Context) (*sql.Tx, error) { return db.BeginTx(ctx, nil) }
//
// The errors are those of [Do]. If the commit took place and the release then failed,
// the error is also [ErrCommitted]; with [ErrNotHeld], the lease ended during the commit.
func DoTx[T Tx](
	ctx context.Context, l Locker, key string,
	begin func(context.Context) (T, error), fn func(context.Context, T) error, opts ...Option,
) error {
	committed := false
	err := Do(ctx, l, key, func(ctx context.Context) error {
		tx, err := begin(ctx)
		if err != nil {
			return fmt.Errorf("begin: %w", err)
		}
		err = inTx(ctx, tx, fn)
		committed = err == nil
		return err
	}, opts...)
	if committed && err != nil {
		return fmt.Errorf("%w: %w", ErrCommitted, err)
	}
	return err
}

func inTx[T Tx](ctx context.Context, tx T, fn func(context.Context, T) error) (err error) {
	committing := false
	defer func() {
		if !committing {
			err = rollBack(tx, err)
		}
	}()
	if err := fn(ctx, tx); err != nil {
		return err
	}
	if ctx.Err() != nil {
		return fmt.Errorf("rolled back: %w", context.Cause(ctx))
	}
	committing = true
	if err := tx.Commit(); err != nil {
		return fmt.Errorf("commit: %w", err)
	}
	return nil
}

// rollBack rolls tx back and adds a failure to err, which is nil in a panic. It ignores
// sql.ErrTxDone: the end of its context has already rolled tx back.
func rollBack(tx Tx, err error) error {
	failed := tx.Rollback()
	if failed == nil || err == nil || errors.Is(err, failed) || errors.Is(failed, sql.ErrTxDone) {
		return err
	}
	return fmt.Errorf("%w; rollback: %w", err, failed)
}
