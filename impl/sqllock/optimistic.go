package sqllock

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

var (
	// ErrConflict means that the row has changed since it was read. Nothing was written.
	ErrConflict = errors.New("version conflict")

	// ErrNoRow means that no row has the key.
	ErrNoRow = errors.New("no such row")
)

// Versioned guards one column of the caller's table with a version column in the same
// row. Reading takes no lock, and a write succeeds only if the version is unchanged. The
// version must be in the row that it protects; a version in a lock's row says nothing
// about other rows.
//
// T is the type of the value, which database/sql must be able to read and write.
type Versioned[T any] struct {
	DB      *sql.DB
	Dialect dialect.Dialect
	// Table, Key, Value and Version name the table and its columns. They are not escaped,
	// so they must not come from untrusted input.
	Table, Key, Value, Version string
	// Clock times the pauses of Change. Nil means the real one.
	Clock clock.Clock
	// Tries bounds the attempts of Change. Zero means 10.
	Tries int
	// Rand returns a number in [0, 1) for the jitter of the pauses. Nil means math/rand/v2.
	Rand func() float64
}

// Read returns the value of the row and its version, or [ErrNoRow].
func (v Versioned[T]) Read(ctx context.Context, key any) (value T, version int64, err error) {
	err = v.DB.QueryRowContext(ctx, v.rewrite("SELECT {value}, {version} FROM {table} WHERE {key} = ?"), key).
		Scan(&value, &version)
	if errors.Is(err, sql.ErrNoRows) {
		err = ErrNoRow
	}
	return value, version, v.describe("read", key, err)
}

const versionedSQL = "UPDATE {table} SET {value} = ?, " +
	"{version} = {version} + 1 WHERE {key} = ? AND {version} = ?"

// Write stores value and increments the version, if the row still has that version. It
// returns [ErrConflict] if the row has changed or has been deleted.
func (v Versioned[T]) Write(ctx context.Context, key any, value T, version int64) error {
	r, err := v.DB.ExecContext(ctx, v.rewrite(versionedSQL), value, key, version)
	changed, err := sqlengine.Changed(r, err)
	if err == nil && changed == 0 {
		err = ErrConflict
	}
	return v.describe("write", key, err)
}

// Change reads, computes and writes, and retries after a conflict. It returns the error
// of compute, or [ErrConflict] after the last try. Under heavy contention a lock does
// better.
func (v Versioned[T]) Change(ctx context.Context, key any, compute func(T) (T, error)) error {
	pause := &sqlengine.Backoff{Min: time.Millisecond, Max: 50 * time.Millisecond, Rand: v.Rand}
	_, err := sqlengine.Retry(ctx, clock.Or(v.Clock), pause, cmp.Or(v.Tries, 10), v.retryable,
		func(ctx context.Context) (struct{}, error) { return struct{}{}, v.change(ctx, key, compute) })
	return err
}

func (v Versioned[T]) change(ctx context.Context, key any, compute func(T) (T, error)) error {
	value, version, err := v.Read(ctx, key)
	if err != nil {
		return err
	}
	if value, err = compute(value); err != nil {
		return err
	}
	return v.Write(ctx, key, value, version)
}

func (v Versioned[T]) retryable(err error) bool {
	return errors.Is(err, ErrConflict) || v.Dialect.Class(err).Transient()
}

func (v Versioned[T]) rewrite(statement string) string {
	return v.Dialect.Rewrite(statement, map[string]string{
		"table": v.Table, "key": v.Key, "value": v.Value, "version": v.Version,
	})
}

func (v Versioned[T]) describe(verb string, key any, err error) error {
	return lifecycle.Wrapf(err, "sqllock: %s %s %v", verb, v.Table, key)
}
