package antipattern

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/sqllock"
)

// Unversioned writes without checking the version. If two clients read the same value and
// both write, the first update is lost.
type Unversioned[T any] struct{ sqllock.Versioned[T] }

// Write writes the value, whatever the row's version is.
func (u Unversioned[T]) Write(ctx context.Context, key any, value T, _ int64) error {
	_, err := u.DB.ExecContext(ctx, u.Dialect.Rewrite("UPDATE {table} SET {value} = ? WHERE {key} = ?",
		map[string]string{"table": u.Table, "value": u.Value, "key": u.Key}), value, key)
	return err
}

// VersionElsewhere checks a version in a lock's row, and writes the data row unchecked.
// It overwrites any client that changes the data without that lock.
type VersionElsewhere[T any] struct {
	Data Unversioned[T]
	Lock sqllock.Versioned[string]
}

// Write raises the version of the lock's row, or returns sqllock.ErrConflict,
// and then writes the data.
func (v VersionElsewhere[T]) Write(ctx context.Context, key, lockKey any, value T, version int64) error {
	if err := v.Lock.Write(ctx, lockKey, "", version); err != nil {
		return err
	}
	return v.Data.Write(ctx, key, value, version)
}
