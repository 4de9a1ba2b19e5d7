// Code generated from impl/plain/internal/stock-check-lock/stock.go. DO NOT EDIT.

package locks

import "github.com/lockstep-sim/lockstep/sim/internal/twin"

//line ../../../../impl/plain/internal/stock-check-lock/stock.go:6

import (
	"context"
	"database/sql"
)

const stockCheckLockUpdateSQL = `UPDATE lockstep_stock SET quantity = $1 WHERE item = $2`

// Write sets an item's quantity, on any connection of the pool.
func StockCheckLockWrite(ctx context.Context, db *sql.DB, item string, n int64) error {
	if ctx.Err() != nil { // a ping has found the lock lost
		return context.Cause(ctx)
	}
	_, err := db.ExecContext(ctx, stockCheckLockUpdateSQL, n, item)
	return err
}

var _ twin.Do // keeps the import in use
