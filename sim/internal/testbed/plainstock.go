package testbed

import (
	"context"
	"database/sql"
	"fmt"
	"strconv"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/sim/internal/twin"
	"github.com/lockstep-sim/lockstep/sim/internal/twin/locks"
	"github.com/lockstep-sim/lockstep/sim/store/resource"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqlstore"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// plainStock is a row of the stock that is written by the code in impl/plain.
type plainStock struct {
	*stockRow
	clk clock.Clock

	// Both are nil if the row is written in the lock's transaction.
	pool        *sql.DB
	writeOnPool func(ctx context.Context, db *sql.DB, item string, n int64) error
}

// Read uses the lock's transaction if there is one, and so sees the holder's own writes.
func (s plainStock) Read(ctx context.Context, w resource.Writer) (value int64, err error) {
	tx, ok := twin.Passed[*sql.Tx](w)
	if !ok || w.(lock.Lease).Err() != nil {
		return s.stockRow.Read(ctx, w)
	}
	err = s.onTx(func() error {
		return tx.QueryRowContext(ctx, "SELECT quantity FROM "+stockTable+" WHERE item = $1", s.item).Scan(&value)
	})
	return value, err
}

func (s plainStock) Write(ctx context.Context, u resource.Update, w resource.Writer) error {
	note := &trace.Write{Name: s.item, Grant: grantOf(w), From: u.From, Value: strconv.FormatInt(u.Value, 10)}
	ctx, lost := context.WithCancelCause(sqlstore.Writing(ctx, stockTable, note))
	defer lost(nil)
	if s.pool != nil {
		if lease, ok := w.(lock.Lease); ok && lease.Err() != nil {
			lost(lease.Err())
		}
		return s.writeOnPool(ctx, s.pool, s.item, u.Value)
	}
	tx, ok := twin.Passed[*sql.Tx](w)
	if !ok {
		return fmt.Errorf("%w: %s is written in the transaction that holds it", lock.ErrNotHeld, s.item)
	}
	return s.onTx(func() error { return locks.StockInLockWrite(ctx, tx, s.item, u.Value) })
}

// onTx runs a statement of the lock's transaction in a new task. A run unwinds its latest task first. If the
// statement ended after the lock's task, the lock's deferred Rollback would wait for it forever.
func (s plainStock) onTx(statement func() error) (err error) {
	done := s.clk.NewEvent()
	s.clk.Go(func() {
		err = statement()
		done.Set()
	})
	_ = done.Wait(background, clock.NoLimit) // the context is never cancelled
	return err
}

// Add reads, computes and writes.
func (s plainStock) Add(ctx context.Context, delta int64, w resource.Writer) (int64, error) {
	old, err := s.Read(ctx, w)
	if err != nil {
		return 0, err
	}
	return old + delta, s.Write(ctx, resource.Update{Value: old + delta, From: strconv.FormatInt(old, 10)}, w)
}
