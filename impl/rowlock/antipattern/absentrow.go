package antipattern

import (
	"context"
	"errors"

	"github.com/lockstep-sim/lockstep/impl/rowlock"
)

// AbsentRow runs SELECT … FOR UPDATE and, if the row is missing, inserts it in the same
// transaction. An absent row cannot be locked, so two callers both pass the SELECT. On
// InnoDB their gap locks then deadlock the inserts; on PostgreSQL the second insert
// violates the unique index. The caller gets a failure instead of "the lock is taken".
type AbsentRow struct {
	DB *rowlock.DB
	// Table has a column "name" with a unique index, and an "owner".
	Table string
	// Looked, if not nil, is called between the SELECT and the INSERT.
	Looked func()
}

// Claim stores owner in the named row. It reports false if the row has another owner.
func (a AbsentRow) Claim(ctx context.Context, name, owner string) (mine bool, err error) {
	err = a.DB.InTx(ctx, rowlock.Wait{}, func(ctx context.Context, tx *rowlock.Tx) error {
		var found string
		err := tx.One(ctx, "SELECT owner FROM "+a.Table+" WHERE name = ? {lock}", []any{name}, &found)
		if !errors.Is(err, rowlock.ErrNoRow) {
			mine = found == owner
			return err
		}
		if a.Looked != nil {
			a.Looked()
		}
		mine = true
		_, err = tx.Exec(ctx, "INSERT INTO "+a.Table+" (name, owner) VALUES (?, ?)", name, owner)
		return err
	})
	return mine && err == nil, err
}
