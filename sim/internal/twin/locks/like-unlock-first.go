// Code generated from impl/plain/internal/like-unlock-first/like.go. DO NOT EDIT.

package locks

import "github.com/lockstep-sim/lockstep/sim/internal/twin"

//line ../../../../impl/plain/internal/like-unlock-first/like.go:6

import (
	"context"
	"database/sql"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Handler handles one click on the button.
type LikeUnlockFirstHandler struct {
	DB     *sql.DB
	Locker lock.Locker
	Key    string // of the lock
	// InsertIfMissing looks for the like, and fails if it exists already.
	InsertIfMissing func(context.Context, *sql.Tx) error
}

// Like stores the like. It does not notice if it loses the lock, so the
// table needs a unique index too.
func (h LikeUnlockFirstHandler) Like(ctx context.Context) error {
	tx, err := h.DB.BeginTx(ctx, nil)
	if err != nil {
		return err
	}
	defer tx.Rollback()
	lease, err := h.Locker.Acquire(ctx, h.Key)
	if err != nil {
		return err
	}
	err = h.InsertIfMissing(ctx, tx)
	lease.Release(ctx)
	if err != nil {
		return err
	}
	return tx.Commit()
}

var _ twin.Do // keeps the import in use
