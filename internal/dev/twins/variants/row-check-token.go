// Code generated from row-check-token.diff. DO NOT EDIT.

// WRONG ON PURPOSE. The writer compares the token in one statement, and
// writes in another (lesson fencing/01).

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
var ErrRowCheckTokenRefused = errors.New("the write was refused")

// Row names a row of the table.
type RowCheckTokenRow struct {
	DB   *sql.DB
	Name string
}

const rowCheckTokenUpdateSQL = `UPDATE data SET value = $1, token = $2
WHERE name = $3`

// Write stores a value with the token of its writer.
func (r RowCheckTokenRow) Write(ctx context.Context, value, token int64) error {
	const query = "SELECT token FROM data WHERE name = $1"
	var highest int64
	err := r.DB.QueryRowContext(ctx, query, r.Name).Scan(&highest)
	if err != nil || token < highest {
		return cmp.Or(err, ErrRowCheckTokenRefused)
	}
	result, err := r.DB.ExecContext(ctx, rowCheckTokenUpdateSQL, value, token, r.Name)
	if err != nil {
		return err
	}
	if changed, err := result.RowsAffected(); changed == 0 {
		return cmp.Or(err, ErrRowCheckTokenRefused)
	}
	return nil
}

// SetPrice writes 80 under the lock. The client needs the options that
// onredis.Lock names.
func RowCheckTokenSetPrice(ctx context.Context, client *redis.Client, price RowCheckTokenRow) error {
	lock := onredis.Lock{
		Redis: client, Key: "lock:price",
		TTL: 30 * time.Second, Wait: 60 * time.Second, Poll: time.Second,
	}
	return lock.Do(ctx, func(held context.Context, token int64) error {
		return price.Write(held, 80, token)
	})
}
