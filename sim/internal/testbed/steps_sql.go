package testbed

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/rowlock"
	rowanti "github.com/lockstep-sim/lockstep/impl/rowlock/antipattern"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqlstore"
)

// errRefused is a refusal that gives no reason.
var errRefused = errors.New("refused")

// rowsOf returns the client's handle for transactions. Zero tries means rowlock's
// default.
func (c *Client) rowsOf(tries int) *rowlock.DB { return c.x.data.(*rowBackend).rows(c, tries) }

// withStock adapts a verb that needs the database to keep the resources.
func withStock(run func(*Client, *Step, *rowlock.DB) error) func(*Client, *Step) error {
	return func(c *Client, s *Step) error {
		if c.x.OwnResources() {
			return cannot("the resources are not in this store: resource=stock puts them there")
		}
		return run(c, s, c.rowsOf(0))
	}
}

// stockIn returns a handle on the stock table.
func stockIn(rows *rowlock.DB) *rowlock.Stock { return must(rowlock.NewStock(rows, stockTable)) }

// selling returns the context of a step that changes the stock. Under a grant, its changes are marked as that
// grant's writes. Otherwise the store's contents tell the invariants all that they need.
func (c *Client) selling() context.Context {
	if lease := c.lease(); lease != nil {
		return sqlstore.Changing(background, stockTable, stockView, lease.Owner())
	}
	return background
}

// waits returns how the step waits for a locked row.
func (c *Client) waits(s *Step) rowlock.Wait {
	if s.flag("nowait") {
		return rowlock.NoWait()
	}
	if s.flag("skip-locked") {
		return rowlock.SkipLocked()
	}
	if v, ok := s.Options["wait"]; ok {
		return rowlock.Within(MustDuration(v))
	}
	return rowlock.Wait{}
}

// buy takes one item from the stock. With retry, it tries again while the row is busy,
// but not when the item is sold out.
func (c *Client) buy(s *Step, rows *rowlock.DB) error {
	err := c.buyOnce(s, rows)
	pause, again := s.Options["retry"]
	for again && errors.Is(err, rowlock.ErrBusy) {
		_ = c.clk.Sleep(background, MustDuration(pause)) // the context is never cancelled
		err = c.buyOnce(s, rows)
	}
	return c.shift(s.Args[0], -1, err)
}

func (c *Client) buyOnce(s *Step, rows *rowlock.DB) error {
	stock, item := stockIn(rows), s.Args[0]
	switch work, works := s.Options["work"]; {
	case works:
		return buySlowly(c, rows, item, MustDuration(work), c.waits(s))
	case s.flag("in-one"):
		return stock.DeductInOne(c.selling(), item, 1)
	case s.flag("one-answer"):
		if !(rowanti.OneAnswer{Stock: stock}).Deduct(c.selling(), item, 1) {
			return errRefused
		}
		return nil
	}
	_, err := stock.Deduct(c.selling(), item, 1, c.waits(s))
	return err
}

// buySlowly works while the transaction is open, such as by calling another
// service.
func buySlowly(c *Client, rows *rowlock.DB, item string, work time.Duration, w rowlock.Wait) error {
	return rows.InTx(c.selling(), w, func(ctx context.Context, tx *rowlock.Tx) error {
		var left int64
		err := tx.One(ctx, "SELECT quantity FROM "+stockTable+" WHERE item = ? {lock}", []any{item}, &left)
		if err == nil && left == 0 {
			err = rowlock.ErrSoldOut
		}
		if err == nil {
			err = c.clk.Sleep(ctx, work)
		}
		if err != nil {
			return err
		}
		_, err = tx.Exec(ctx, "UPDATE "+stockTable+" SET quantity = quantity - 1 WHERE item = ?", item)
		return err
	})
}

// buyEither takes the first of two items that is available at once.
func (c *Client) buyEither(s *Step, rows *rowlock.DB) error {
	items := []string{s.Args[0], s.Args[1]}
	if s.flag("no-savepoint") {
		noSavepoint := rowanti.NoSavepoint{DB: c.x.data.(*rowBackend).db(c), Dialect: rows.Dialect(), Table: stockTable}
		taken, err := noSavepoint.DeductEither(c.selling(), items)
		return c.shift(taken, -1, err)
	}
	taken, err := stockIn(rows).DeductEither(c.selling(), items, 1)
	return c.shift(taken, -1, err)
}

// move transfers one unit between two stocks.
func (c *Client) move(s *Step, rows *rowlock.DB) (err error) {
	from, to := s.Args[0], s.Args[1]
	if s.flag("call-order") {
		err = rowanti.CallOrder{DB: c.rowsOf(1), Table: stockTable}.Move(c.selling(), from, to, 1)
	} else {
		err = stockIn(rows).Move(c.selling(), from, to, 1, c.waits(s))
	}
	err = c.shift(from, -1, err)
	return c.shift(to, +1, err)
}

// takeCoupons takes up to N coupons out of the queue.
func (c *Client) takeCoupons(s *Step) error {
	if c.x.cfg.coupons == 0 {
		return cannot("there are none: the parameter coupons says how many")
	}
	q := must(rowlock.NewQueue(c.rowsOf(0), couponTable))
	taken, err := q.Take(background, c.Name, int(MustInteger(s.Args[0])), c.waits(s))
	if err == nil && len(taken) == 0 {
		err = rowlock.ErrSoldOut
	}
	return err
}

// claim writes the client into a row that need not exist yet.
func (c *Client) claim(s *Step) error {
	mine, err := rowanti.AbsentRow{DB: c.rowsOf(1), Table: claimTable}.Claim(background, c.key(s), c.Name)
	if err == nil && !mine {
		err = fmt.Errorf("%s: %w", c.key(s), errRefused)
	}
	return err
}
