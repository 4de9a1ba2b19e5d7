// Code generated from row-check-lock.diff. DO NOT EDIT.

// WRONG ON PURPOSE. The writer checks that it still has the lock, and then
// writes (lesson fencing/01).

package variants

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/plain/onredis"
)

// ErrRefused means that a write has changed nothing.
var ErrRowCheckLockRefused = errors.New("the write was refused")

// Row names a row of the table.
type RowCheckLockRow struct {
	DB   *sql.DB
	Name string
}

const rowCheckLockUpdateSQL = `UPDATE data SET value = $1, token = $2
WHERE name = $3`

// Write stores a value with the token of its writer.
func (r RowCheckLockRow) Write(ctx context.Context, value, token int64) error {
	if ctx.Err() != nil { // the watchdog has found the lock lost
		return ErrRowCheckLockRefused
	}
	result, err := r.DB.ExecContext(ctx, rowCheckLockUpdateSQL, value, token, r.Name)
	if err != nil {
		return err
	}
	if changed, err := result.RowsAffected(); changed == 0 {
		return cmp.Or(err, ErrRowCheckLockRefused)
	}
	return nil
}

// SetPrice writes 80 under the lock. The client needs the options that
// onredis.Lock names.
func RowCheckLockSetPrice(ctx context.Context, client *redis.Client, price RowCheckLockRow) error {
	lock := onredis.Lock{
		Redis: client, Key: "lock:price",
		TTL: 30 * time.Second, Wait: 60 * time.Second, Poll: time.Second,
	}
	return lock.Do(ctx, func(held context.Context, token int64) error {
		return price.Write(held, 80, token)
	})
}
