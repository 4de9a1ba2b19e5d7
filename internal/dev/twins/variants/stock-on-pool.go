// Code generated from stock-on-pool.diff. DO NOT EDIT.

// WRONG ON PURPOSE. The writer uses another connection than the lock's, and
// writes even if it has heard of a loss (lesson database/04).

package variants

import (
	"context"
	"database/sql"
)

const stockOnPoolUpdateSQL = `UPDATE lockstep_stock SET quantity = $1 WHERE item = $2`

// Write sets an item's quantity, on any connection of the pool.
func StockOnPoolWrite(ctx context.Context, db *sql.DB, item string, n int64) error {
	ctx = context.WithoutCancel(ctx) // the work is done, so store it
	_, err := db.ExecContext(ctx, stockOnPoolUpdateSQL, n, item)
	return err
}
