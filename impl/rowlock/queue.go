package rowlock

import (
	"context"
	"fmt"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// Queue hands out interchangeable rows, such as coupons or jobs. It is the example of
// SKIP LOCKED: concurrent workers take different rows and never wait.
type Queue struct {
	db    *DB
	table string
}

// Coupon is a row of a [Queue].
type Coupon struct {
	ID   int64
	Code string
}

// NewQueue returns a Queue in the given table; empty means "lockstep_coupons".
func NewQueue(db *DB, table string) (*Queue, error) {
	table, err := sqlengine.TableName("rowlock", db.Dialect(), table, "lockstep_coupons")
	if err != nil {
		return nil, err
	}
	return &Queue{db, table}, nil
}

const queueColumns = "code {name} NOT NULL, taken_by {name} NOT NULL DEFAULT ''"

var queueSchema = map[dialect.Kind]string{
	dialect.KindSQLite:   "id INTEGER NOT NULL PRIMARY KEY, " + queueColumns,
	dialect.KindPostgres: "id BIGINT NOT NULL PRIMARY KEY GENERATED ALWAYS AS IDENTITY, " + queueColumns,
	// The index keeps the search from locking rows that are taken.
	dialect.KindMySQL: "id BIGINT NOT NULL PRIMARY KEY AUTO_INCREMENT, " + queueColumns + ", KEY free_ones (taken_by, id)",
}

// CreateSchema creates the table if it is missing. An existing MySQL table whose engine is not InnoDB
// is lock.ErrInvalid. On PostgreSQL it treats other schemas as sqlfencing.Idempotency does.
func (q *Queue) CreateSchema(ctx context.Context) error {
	return q.db.schema().With(q.table, queueSchema[q.db.cfg.Dialect.Kind()]).Create(ctx)
}

// Put adds a coupon. A code over 255 bytes is lock.ErrInvalid on MySQL.
func (q *Queue) Put(ctx context.Context, code string) error {
	err := sqlengine.CheckLength(q.db.Dialect(), "code", code)
	if err == nil {
		_, err = q.db.Exec(ctx, inTable(q.table, "INSERT INTO {table} (code) VALUES (?)"), code)
	}
	return lifecycle.Wrapf(err, "rowlock: put coupon")
}

// Take assigns up to n of the oldest unlocked coupons to the worker. No coupon is
// assigned twice. Fewer than n means that no more were available, though a failed
// transaction may return some. Unless w is [SkipLocked], all workers wait for the same
// first row.
func (q *Queue) Take(ctx context.Context, worker string, n int, w Wait) (taken []Coupon, err error) {
	if err := sqlengine.CheckLength(q.db.Dialect(), "worker", worker); err != nil {
		return nil, fmt.Errorf("rowlock: take coupons: %w", err)
	}
	err = q.db.InTx(ctx, w, func(ctx context.Context, tx *Tx) error {
		taken = nil // the transaction may be retried
		if err := q.lock(ctx, tx, n, &taken); err != nil || len(taken) == 0 {
			return err
		}
		args := []any{worker}
		for _, c := range taken {
			args = append(args, c.ID)
		}
		marks := strings.Repeat(", ?", len(taken))[2:]
		_, err := tx.Exec(ctx, inTable(q.table, "UPDATE {table} SET taken_by = ? WHERE id IN ("+marks+")"), args...)
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("rowlock: take coupons: %w", err)
	}
	return taken, nil
}

// lock locks up to n free rows.
func (q *Queue) lock(ctx context.Context, tx *Tx, n int, free *[]Coupon) error {
	query := inTable(q.table, "SELECT id, code FROM {table} WHERE taken_by = '' ORDER BY id LIMIT ? {lock}")
	return tx.Each(ctx, query, []any{n}, func(scan func(...any) error) error {
		var c Coupon
		err := scan(&c.ID, &c.Code)
		*free = append(*free, c)
		return err
	})
}
