package rowlock

import (
	"context"
	"errors"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// ErrSoldOut means that too little is left. Unlike [ErrBusy], it is not worth a retry.
var ErrSoldOut = errors.New("sold out")

// Stock counts items, one row each. It is the example of locking a row of business data.
type Stock struct {
	db    *DB
	table string
}

// NewStock returns a Stock in the given table; empty means "lockstep_stock".
func NewStock(db *DB, table string) (*Stock, error) {
	table, err := sqlengine.TableName("rowlock", db.Dialect(), table, "lockstep_stock")
	if err != nil {
		return nil, err
	}
	return &Stock{db, table}, nil
}

// CreateSchema creates the table if it is missing. An existing MySQL table whose engine is not InnoDB
// is lock.ErrInvalid. On PostgreSQL it treats other schemas as sqlfencing.Idempotency does.
func (s *Stock) CreateSchema(ctx context.Context) error {
	const columns = "item {name} NOT NULL PRIMARY KEY, quantity BIGINT NOT NULL CHECK (quantity >= 0)"
	return s.db.schema().With(s.table, columns).Create(ctx)
}

// Put sets how many of the item there are. A name over 255 bytes is lock.ErrInvalid on MySQL.
func (s *Stock) Put(ctx context.Context, item string, quantity int64) error {
	if err := sqlengine.CheckLength(s.db.Dialect(), "item", item); err != nil {
		return s.describe("put", item, err)
	}
	upsert := "INSERT INTO {table} (item, quantity) VALUES (?, ?) ON CONFLICT (item) DO UPDATE SET quantity = ?"
	if s.db.cfg.Dialect.Kind() == dialect.KindMySQL {
		upsert = "INSERT INTO {table} (item, quantity) VALUES (?, ?) ON DUPLICATE KEY UPDATE quantity = ?"
	}
	_, err := s.db.Exec(ctx, s.sql(upsert), item, quantity, quantity)
	return s.describe("put", item, err)
}

// Deduct takes n of the item, n > 0, and keeps the row locked between reading the
// quantity and updating it. It returns what is left, also if that is too little. If the
// check is a simple comparison, use [Stock.DeductInOne], which needs no lock.
//
// The error is [ErrSoldOut], [ErrNoRow], or, depending on w, [ErrBusy] or
// [ErrWaitTimeout].
func (s *Stock) Deduct(ctx context.Context, item string, n int64, w Wait) (left int64, err error) {
	err = s.db.InTx(ctx, w, func(ctx context.Context, tx *Tx) (err error) {
		left, err = s.take(ctx, tx, item, n)
		return err
	})
	return left, s.describe("deduct", item, err)
}

// take is Deduct within a transaction.
func (s *Stock) take(ctx context.Context, tx *Tx, item string, n int64) (left int64, err error) {
	err = tx.One(ctx, s.sql("SELECT quantity FROM {table} WHERE item = ? {lock}"), []any{item}, &left)
	if err != nil {
		return 0, err
	}
	if left < n {
		return left, ErrSoldOut
	}
	left -= n
	_, err = tx.Exec(ctx, s.sql("UPDATE {table} SET quantity = ? WHERE item = ?"), left, item)
	return left, err
}

// DeductInOne takes n of the item, n > 0, in one conditional UPDATE, so no lock is held
// between requests. It returns [ErrSoldOut] also for an item that does not exist.
func (s *Stock) DeductInOne(ctx context.Context, item string, n int64) error {
	changed, err := s.db.Exec(ctx,
		s.sql("UPDATE {table} SET quantity = quantity - ? WHERE item = ? AND quantity >= ?"), n, item, n)
	if err == nil && changed == 0 {
		err = ErrSoldOut
	}
	return s.describe("deduct", item, err)
}

func (s *Stock) sql(statement string) string { return inTable(s.table, statement) }

func (s *Stock) describe(verb, item string, err error) error {
	return lifecycle.Wrapf(err, "rowlock: %s %q", verb, item)
}

// DeductEither takes n, n > 0, of the first item that is available without a wait, and
// returns its name. Each attempt has a savepoint, so a locked row does not end the
// transaction. If no item is available, the error is [ErrBusy] if a row was locked, and
// otherwise [ErrSoldOut]. It stops with [ErrNoRow] at an item that does not exist.
func (s *Stock) DeductEither(ctx context.Context, items []string, n int64) (taken string, err error) {
	err = s.db.InTx(ctx, NoWait(), func(ctx context.Context, tx *Tx) error {
		refused := ErrSoldOut
		for _, item := range items {
			err := tx.Try(ctx, func(ctx context.Context) error {
				_, err := s.take(ctx, tx, item, n)
				return err
			})
			switch {
			case errors.Is(err, ErrBusy):
				refused = err
			case !errors.Is(err, ErrSoldOut): // taken, or a fatal error
				taken = item
				return err
			}
		}
		return refused
	})
	if err != nil {
		return "", s.describe("deduct", strings.Join(items, " or "), err)
	}
	return taken, nil
}

// Move transfers n, n > 0, from one item to another. It locks both rows in the order of
// their names, so that two moves in opposite directions cannot deadlock. The errors are
// those of [Stock.Deduct].
func (s *Stock) Move(ctx context.Context, from, to string, n int64, w Wait) error {
	err := s.db.InTx(ctx, w, func(ctx context.Context, tx *Tx) error {
		left, err := transfer{s, from, to}.lock(ctx, tx)
		if err != nil {
			return err
		}
		if left < n {
			return ErrSoldOut
		}
		add := s.sql("UPDATE {table} SET quantity = quantity + ? WHERE item = ?")
		if _, err := tx.Exec(ctx, add, -n, from); err != nil {
			return err
		}
		_, err = tx.Exec(ctx, add, n, to)
		return err
	})
	return s.describe("move", from+" → "+to, err)
}

// transfer names the two items of a move.
type transfer struct {
	*Stock
	from, to string
}

// lock locks both rows in the order of their names, and returns the quantity of the source.
func (t transfer) lock(ctx context.Context, tx *Tx) (int64, error) {
	query := t.sql("SELECT quantity FROM {table} WHERE item = ? {lock}")
	left := map[string]int64{}
	for _, item := range []string{min(t.from, t.to), max(t.from, t.to)} {
		var quantity int64
		if err := tx.One(ctx, query, []any{item}, &quantity); err != nil {
			return 0, err
		}
		left[item] = quantity
	}
	return left[t.from], nil
}
