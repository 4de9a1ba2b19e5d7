package stage

import (
	"context"
	"database/sql"
	"errors"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/sim/store/resource"
)

// prepare creates the tables that the run uses and their initial rows.
func (b *rowBackend) prepare() error {
	db := b.store.DB(b.x.k.NewProcess("setup"))
	defer db.Close() //nolint:errcheck // an in-memory connection: nothing can fail
	rows, err := rowlock.New(db, rowlock.Config{Dialect: dialects[b.assignment.store]})
	if err != nil {
		return err
	}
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
	if err := m.CreateSchema(background); err != nil {
		return err
	}
	for _, key := range b.x.Locks {
		if err := b.engine.Run(fmt.Sprintf("INSERT INTO %s (name) VALUES (%s)", rowTable, quoted(key))); err != nil {
			return err
		}
	}
	return nil
}

// prepareStock creates the stock table, with a primary key or without any index.
func (b *rowBackend) prepareStock(rows *rowlock.DB) error {
	if b.x.OwnResources() || len(b.x.Resources) == 0 {
		return nil
	}
	stock, err := rowlock.NewStock(rows, stockTable)
	if err != nil {
		return err
	}
	if !b.x.cfg.index {
		err = b.engine.Run("CREATE TABLE " + stockTable + " (item TEXT NOT NULL, quantity BIGINT NOT NULL)")
	} else {
		err = stock.CreateSchema(background)
	}
	for _, r := range b.x.Resources {
		if err == nil {
			err = b.engine.Run(fmt.Sprintf("INSERT INTO %s (item, quantity) VALUES (%s, %d)", stockTable, quoted(r.Name), r.Initial))
		}
	}
	return err
}

func (b *rowBackend) prepareCoupons(rows *rowlock.DB) error {
	n := b.x.cfg.coupons
	if n == 0 {
		return nil
	}
	q, err := rowlock.NewQueue(rows, couponTable)
	if err == nil {
		err = q.CreateSchema(background)
	}
	for i := 1; i <= n && err == nil; i++ {
		err = q.Put(background, fmt.Sprintf("coupon-%d", i))
	}
	return err
}

func (b *rowBackend) prepareClaims() error {
	if !b.x.uses("claim") {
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
	rows, err := b.rows(c, 0)
	if err != nil {
		return nil, err
	}
	switch r := b.x.cfg.resource; r {
	case "stock":
		return &stockRow{rows, name}, nil
	case "stock-in-lock":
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

func (r *stockRow) Write(ctx context.Context, u resource.Update, _ resource.Writer) error {
	_, err := r.rows.Exec(ctx, "UPDATE "+stockTable+" SET quantity = ? WHERE item = ?", u.Value, r.item)
	return err
}

// Add changes the row in one statement.
func (r *stockRow) Add(ctx context.Context, delta int64, _ resource.Writer) (int64, error) {
	_, err := r.rows.Exec(ctx, "UPDATE "+stockTable+" SET quantity = quantity + ? WHERE item = ?", delta, r.item)
	return 0, err
}
