package stage

import (
	"context"
	"fmt"
	"strconv"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/sim/store/resource"
	"github.com/lockstep-sim/lockstep/sim/store/sqlstore"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// stockRowInLock is a resource that is written in the transaction that holds the
// lock.
type stockRowInLock struct{ stockRow }

func (r *stockRowInLock) Write(ctx context.Context, u resource.Update, w resource.Writer) error {
	return r.inLock(ctx, w, func(ctx context.Context, tx *rowlock.Tx, note *trace.Write) error {
		note.From = u.From
		return r.set(ctx, tx, note, u.Value)
	})
}

// Add reads, computes and writes.
func (r *stockRowInLock) Add(ctx context.Context, delta int64, w resource.Writer) (value int64, err error) {
	err = r.inLock(ctx, w, func(ctx context.Context, tx *rowlock.Tx, note *trace.Write) error {
		err := tx.One(ctx, "SELECT quantity FROM "+stockTable+" WHERE item = ?", []any{r.item}, &value)
		if err != nil {
			return err
		}
		note.From = strconv.FormatInt(value, 10)
		value += delta
		return r.set(ctx, tx, note, value)
	})
	return value, err
}

func (r *stockRowInLock) set(ctx context.Context, tx *rowlock.Tx, note *trace.Write, value int64) error {
	note.Value = strconv.FormatInt(value, 10)
	_, err := tx.Exec(ctx, "UPDATE "+stockTable+" SET quantity = ? WHERE item = ?", value, r.item)
	return err
}

// inLock runs work in the lease's transaction. work fills in the note that records its
// write.
func (r *stockRowInLock) inLock(
	ctx context.Context, w resource.Writer, work func(context.Context, *rowlock.Tx, *trace.Write) error,
) error {
	lease, ok := w.(lock.Lease)
	if !ok {
		return fmt.Errorf("%w: %s is written in the transaction that holds it", lock.ErrNotHeld, r.item)
	}
	note := &trace.Write{Name: r.item, Grant: lease.Owner()}
	return rowlock.InLease(ctx, lease, func(ctx context.Context, tx *rowlock.Tx) error {
		return work(sqlstore.Writing(ctx, stockTable, note), tx, note)
	})
}
