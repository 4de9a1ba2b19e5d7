// Code generated from impl/plain/internal/row-versioned/row.go. DO NOT EDIT.

package locks

import "github.com/lockstep-sim/lockstep/sim/internal/twin"

//line ../../../../impl/plain/internal/row-versioned/row.go:6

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
var ErrRowVersionedRefused = errors.New("the write was refused")

// Row names a row of the table.
type RowVersionedRow struct {
	DB   *sql.DB
	Name string
}

const rowVersionedUpdateSQL = `UPDATE data SET value = $1, version = version + 1
WHERE version = $2 AND name = $3`

// Write stores a value, if the row still has the version that we read.
func (r RowVersionedRow) Write(ctx context.Context, value, version int64) error {
	result, err := r.DB.ExecContext(ctx, rowVersionedUpdateSQL, value, version, r.Name)
	if err != nil {
		return err
	}
	if changed, err := result.RowsAffected(); changed == 0 {
		return cmp.Or(err, ErrRowVersionedRefused)
	}
	return nil
}

// Update replaces the value with decide's result. If another write came
// first, it reads and decides again, until ctx ends.
func (r RowVersionedRow) Update(ctx context.Context, decide func(int64) int64) error {
	const query = "SELECT value, version FROM data WHERE name = $1"
	for {
		var value, version int64
		found := r.DB.QueryRowContext(ctx, query, r.Name)
		if err := found.Scan(&value, &version); err != nil {
			return err
		}
		err := r.Write(ctx, decide(value), version)
		if err != ErrRowVersionedRefused {
			return err
		}
	}
}

// SetPrice takes 20 off under the lock. The client needs the options that
// onredis.Lock names.
func RowVersionedSetPrice(ctx context.Context, client *redis.Client, price RowVersionedRow) error {
	lock := onredis.Lock{
		Redis: client, Key: "lock:price",
		TTL: 30 * time.Second, Wait: 60 * time.Second, Poll: time.Second,
	}
	return lock.Do(ctx, func(held context.Context, _ int64) error {
		return price.Update(held, func(old int64) int64 { return old - 20 })
	})
}

var _ twin.Do // keeps the import in use
