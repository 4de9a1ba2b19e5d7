package sqlfencing

import (
	"context"
	"errors"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// Idempotency runs a request once, however often it is sent. It commits the request's
// key, the work's writes and its result in one transaction.
type Idempotency struct {
	db    *rowlock.DB
	table string
}

// NewIdempotency returns an Idempotency that keeps its keys in table. The name is not
// escaped, so it must not come from untrusted input.
func NewIdempotency(db *rowlock.DB, table string) *Idempotency {
	return &Idempotency{db, table}
}

// CreateSchema creates the table if it is missing. On MySQL an existing table that
// is not InnoDB is lock.ErrInvalid. On PostgreSQL such a table in another schema is lock.ErrUnsafeServer,
// unless the table's name contains its schema, or the dsn's search_path is one schema.
func (i *Idempotency) CreateSchema(ctx context.Context) error {
	return createTable(ctx, i.db, i.table, "request {name} NOT NULL PRIMARY KEY, result {name} NOT NULL")
}

// Do runs work in a transaction, unless it was run under this key before; then
// it returns that run's result, and replayed is true. A call that finds the first
// one running waits for it as long as ctx allows. Statements of work wait for a
// row for up to rowlock.DefaultWait.
//
// The key identifies the request: a retry must send the same one. An empty key is lock.ErrInvalid,
// and on MySQL so is a key or a result of more than 255 bytes; nothing is then committed.
// When work fails, everything is undone and the key is free again. Work must make
// its changes through tx, because its other effects are repeated with every try.
//
// On MySQL a procedure that work calls can commit half of the work; see rowlock.Tx. It is then safe
// neither to repeat the request nor to skip it. So every call with that key fails with
// lock.ErrUnknownOutcome, until you delete the key's row.
func (i *Idempotency) Do(
	ctx context.Context, key string, work func(ctx context.Context, tx *rowlock.Tx) (result string, err error),
) (result string, replayed bool, err error) {
	if key == "" {
		return "", false, fmt.Errorf("sqlfencing: %w: the request has no key", lock.ErrInvalid)
	}
	if err := sqlengine.CheckLength(i.db.Dialect(), "key", key); err != nil {
		return "", false, fmt.Errorf("sqlfencing: request %.40q…: %w", key, err)
	}
	for {
		working := false
		err = i.db.InTx(ctx, rowlock.Wait{}, func(ctx context.Context, tx *rowlock.Tx) (err error) {
			working, err = i.claim(ctx, tx, key)
			if err != nil {
				return err
			}
			if !working {
				result, err = i.replay(ctx, tx, key)
				return err
			}
			if result, err = work(ctx, tx); err != nil {
				return err
			}
			return i.store(ctx, tx, key, result)
		})
		if err == nil {
			return result, !working, nil
		}
		if working || !i.stillWaiting(err) {
			return "", false, fmt.Errorf("sqlfencing: request %q: %w", key, err)
		}
	}
}

// unfinished is a key's result on MySQL while its work runs. Others see it only if the work commits.
const unfinished = "lockstep: unfinished"

// claim inserts the key, and reports false if another call has committed it.
func (i *Idempotency) claim(ctx context.Context, tx *rowlock.Tx, key string) (bool, error) {
	result := ""
	if tx.Dialect().Kind() == dialect.KindMySQL {
		result = unfinished
	}
	return InsertOnce(ctx, tx, "INSERT INTO "+i.table+" (request, result) VALUES (?, '"+result+"')", key)
}

func (i *Idempotency) replay(ctx context.Context, tx *rowlock.Tx, key string) (result string, err error) {
	err = tx.One(ctx, "SELECT result FROM "+i.table+" WHERE request = ?", []any{key}, &result)
	if err == nil && result == unfinished {
		err = fmt.Errorf("%w: an earlier call committed before its work was done; "+
			"undo its writes, and delete its row from %s", lock.ErrUnknownOutcome, i.table)
	}
	return result, err
}

func (i *Idempotency) store(ctx context.Context, tx *rowlock.Tx, key, result string) error {
	if err := sqlengine.CheckLength(tx.Dialect(), "result", result); err != nil {
		return err
	}
	_, err := tx.Exec(ctx, "UPDATE "+i.table+" SET result = ? WHERE request = ?", result, key)
	return err
}

// stillWaiting reports whether the database has only interrupted the wait for another
// call. On MySQL, the waiters deadlock with each other when that call rolls back.
func (i *Idempotency) stillWaiting(err error) bool {
	return errors.Is(err, rowlock.ErrWaitTimeout) || sqlengine.TimedOut(err) || i.db.Dialect().Class(err) == dialect.Retry
}
