// Code generated from impl/plain/internal/stock-on-pool/stock.go. DO NOT EDIT.

package locks

import "github.com/lockstep-sim/lockstep/sim/internal/twin"

//line ../../../../impl/plain/internal/stock-on-pool/stock.go:6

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

var _ twin.Do // keeps the import in use
