// Code generated from impl/plain/internal/row-fenced/row.go. DO NOT EDIT.

package locks

import "github.com/lockstep-sim/lockstep/sim/internal/twin"

//line ../../../../impl/plain/internal/row-fenced/row.go:7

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
var ErrRowFencedRefused = errors.New("the write was refused")

// Row names a row of the table.
type RowFencedRow struct {
	DB   *sql.DB
	Name string
}

const rowFencedUpdateSQL = `UPDATE data SET value = $1, token = $2
WHERE name = $3 AND token <= $2`

// Write stores a value with the token of its writer.
func (r RowFencedRow) Write(ctx context.Context, value, token int64) error {
	result, err := r.DB.ExecContext(ctx, rowFencedUpdateSQL, value, token, r.Name)
	if err != nil {
		return err
	}
	if changed, err := result.RowsAffected(); changed == 0 {
		return cmp.Or(err, ErrRowFencedRefused)
	}
	return nil
}

// SetPrice writes 80 under the lock. The client needs the options that
// onredis.Lock names.
func RowFencedSetPrice(ctx context.Context, client *redis.Client, price RowFencedRow) error {
	lock := onredis.Lock{
		Redis: client, Key: "lock:price",
		TTL: 30 * time.Second, Wait: 60 * time.Second, Poll: time.Second,
	}
	return lock.Do(ctx, func(held context.Context, token int64) error {
		return price.Write(held, 80, token)
	})
}

var _ twin.Do // keeps the import in use
