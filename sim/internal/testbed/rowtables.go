package testbed

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"strconv"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/base/verbs"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/sim/internal/twin/locks"
	"github.com/lockstep-sim/lockstep/sim/store/resource"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqlstore"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// prepare creates the tables that the run uses and their initial rows.
func (b *rowBackend) prepare(db *sql.DB) error {
	rows := must(rowlock.New(db, rowlock.Config{Dialect: dialects[b.assignment.store]}))
	if err := b.prepareLocks(db); err != nil || !b.assignment.data {
		return err
	}
	return errors.Join(b.prepareStock(rows), b.prepareCoupons(rows), b.prepareClaims())
}

// prepareLocks creates a row for each lock, as a service's installation would.
func (b *rowBackend) prepareLocks(db *sql.DB) error {
	if !b.locks() {
		return nil
	}
	m, err := b.mutex(db, nil)
	if err != nil {
		return err
	}
	return errors.Join(m.CreateSchema(background), b.x.insertLocks(b.engine, "INSERT INTO "+rowTable+" (name) VALUES (%s)"))
}

// insertLocks runs a statement once for each lock, with the quoted key in the place of %s.
func (x *Testbed) insertLocks(engine interface{ Run(...string) error }, insert string) error {
	statements := slicex.Map(x.Locks, func(key string) string { return fmt.Sprintf(insert, quoted(key)) })
	return engine.Run(statements...)
}

// prepareStock creates the stock table, with a primary key or without any index.
func (b *rowBackend) prepareStock(rows *rowlock.DB) error {
	if b.x.OwnResources() || len(b.x.Resources) == 0 {
		return nil
	}
	var err error
	if !b.x.cfg.index {
		err = b.engine.Run("CREATE TABLE " + stockTable + " (item TEXT NOT NULL, quantity BIGINT NOT NULL)")
	} else {
		err = stockIn(rows).CreateSchema(background)
	}
	const insert = "INSERT INTO %s (item, quantity) VALUES (%s, %d)"
	var statements []string
	for _, r := range b.x.Resources {
		statements = append(statements, fmt.Sprintf(insert, stockTable, quoted(r.Name), r.Initial))
	}
	return errors.Join(err, b.engine.Run(statements...))
}

func (b *rowBackend) prepareCoupons(rows *rowlock.DB) error {
	n := b.x.cfg.coupons
	if n == 0 {
		return nil
	}
	q := must(rowlock.NewQueue(rows, couponTable))
	err := q.CreateSchema(background)
	for i := 1; i <= n && err == nil; i++ {
		err = q.Put(background, fmt.Sprintf("coupon-%d", i))
	}
	return err
}

func (b *rowBackend) prepareClaims() error {
	if !b.x.uses(verbs.Claim) {
		return nil
	}
	return b.engine.Run("CREATE TABLE " + claimTable + " (name VARCHAR(99) NOT NULL PRIMARY KEY, owner VARCHAR(99) NOT NULL)")
}

// stockRow is a resource that is a row of the stock.
type stockRow struct {
	rows *rowlock.DB
	item string
}

func (b *rowBackend) register(c *Client, name string) (register, error) {
	rows := b.rows(c, 0)
	switch r := b.x.cfg.resource; r {
	case "stock":
		return &stockRow{rows, name}, nil
	case "stock-check-lock":
		return plainStock{&stockRow{rows, name}, c.clk, b.db(c), locks.StockCheckLockWrite}, nil
	case "stock-on-pool":
		return plainStock{&stockRow{rows, name}, c.clk, b.db(c), locks.StockOnPoolWrite}, nil
	case "stock-in-lock":
		if b.x.kind.plain {
			return plainStock{&stockRow{rows, name}, c.clk, nil, nil}, nil
		}
		return &stockRowInLock{stockRow{rows, name}}, nil
	default:
		return nil, fmt.Errorf("resource=%s: a store with row locks keeps its resources with resource=stock or stock-in-lock", r)
	}
}

// Read queries the row without locking it.
func (r *stockRow) Read(ctx context.Context, _ resource.Writer) (value int64, err error) {
	err = r.rows.One(ctx, "SELECT quantity FROM "+stockTable+" WHERE item = ?", []any{r.item}, &value)
	return value, err
}

func (r *stockRow) Write(ctx context.Context, u resource.Update, w resource.Writer) error {
	note := &trace.Write{Name: r.item, Grant: grantOf(w), From: u.From, Value: strconv.FormatInt(u.Value, 10)}
	ctx = sqlstore.Writing(ctx, stockTable, note)
	_, err := r.rows.Exec(ctx, "UPDATE "+stockTable+" SET quantity = ? WHERE item = ?", u.Value, r.item)
	return err
}

// Add changes the row in one statement. That does not return the new value, so the result is always 0.
func (r *stockRow) Add(ctx context.Context, delta int64, w resource.Writer) (int64, error) {
	ctx = sqlstore.Changing(ctx, stockTable, stockView, grantOf(w))
	_, err := r.rows.Exec(ctx, "UPDATE "+stockTable+" SET quantity = quantity + ? WHERE item = ?", delta, r.item)
	return 0, err
}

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
