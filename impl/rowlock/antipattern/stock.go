package antipattern

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/rowlock"
)

// OneAnswer reports only success or failure. "Busy", which is worth a retry, looks the
// same as "sold out", which is not. The caller either gives up while there is stock, or
// keeps retrying when there is none.
type OneAnswer struct{ Stock *rowlock.Stock }

// Deduct takes n of the item if it can.
func (o OneAnswer) Deduct(ctx context.Context, item string, n int64) bool {
	_, err := o.Stock.Deduct(ctx, item, n, rowlock.NoWait())
	return err == nil
}

// CallOrder locks two rows in the caller's order. Two moves in opposite directions
// deadlock, and the database rolls one of them back.
type CallOrder struct {
	DB *rowlock.DB
	// Table has the columns "item" and "quantity".
	Table string
	// First, if not nil, is called after the first row has been locked.
	First func()
}

// Move takes n from one item and gives them to another.
func (c CallOrder) Move(ctx context.Context, from, to string, n int64) error {
	return c.DB.InTx(ctx, rowlock.Wait{}, transfer{c, from, to, n}.update)
}

// transfer holds the arguments of a move.
type transfer struct {
	CallOrder
	from, to string
	n        int64
}

func (t transfer) update(ctx context.Context, tx *rowlock.Tx) error {
	add := "UPDATE " + t.Table + " SET quantity = quantity + ? WHERE item = ?"
	if _, err := tx.Exec(ctx, add, -t.n, t.from); err != nil {
		return err
	}
	if t.First != nil {
		t.First()
	}
	_, err := tx.Exec(ctx, add, t.n, t.to)
	return err
}
