// Code generated from stock-check-lock.diff. DO NOT EDIT.

// WRONG ON PURPOSE. The writer checks that it has not heard of a loss, and
// then writes on another connection than the lock's (lesson database/04).

package variants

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
