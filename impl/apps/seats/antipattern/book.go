// Package antipattern is wrong on purpose: its variant of seats.Book is for lessons and tests.
package antipattern

import (
	"context"
	"database/sql"
	"time"

	"github.com/lockstep-sim/lockstep/impl/apps/seats"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// BookUnderLock is WRONG: the lock named key is the only hold on the seat. If the payment takes
// longer than the hold, another customer can buy the seat too. Instead: seats.Book.
func BookUnderLock(ctx context.Context, db *sql.DB, l lock.Locker, key, seat, order string, hold time.Duration, pay seats.Payment) error {
	lease, err := l.TryAcquire(ctx, key, lock.WithFixedLease(hold))
	if err != nil {
		return err
	}
	defer func() { _ = lease.Release(ctx) }() // its error would come too late to prevent the sale

	var sold bool
	if err := db.QueryRowContext(ctx, `SELECT sold FROM seats WHERE name = $1`, seat).Scan(&sold); err != nil {
		return err
	}
	if sold {
		return seats.ErrTaken
	}
	if err := pay.Charge(ctx); err != nil {
		return err
	}
	_, err = db.ExecContext(ctx, `UPDATE seats SET sold = true, holder = $1 -- WRONG: the check is minutes old
		WHERE name = $2`, order, seat)
	return err
}
