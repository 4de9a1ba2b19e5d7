package rowlock

import (
	"context"
	"errors"
)

// savepoint is one name for all, since a newer one hides an older one of the
// same name until it is released.
const savepoint = "lockstep"

// Try runs part of the transaction so that it can fail alone: with an error of
// part, what it did is undone and the transaction can go on. On PostgreSQL that
// is the only way to go on, because there any error aborts the transaction. It
// does not help the victim of a deadlock, whose transaction is gone.
func (t *Tx) Try(ctx context.Context, part func(context.Context) error) error {
	if _, err := t.Exec(ctx, "SAVEPOINT "+savepoint); err != nil {
		return err
	}
	failed := part(ctx)
	if failed == nil {
		_, err := t.Exec(ctx, "RELEASE SAVEPOINT "+savepoint)
		return err
	}
	if t.db.isVictim(t.aborted) {
		return failed
	}
	t.suspect = nil // if the transaction is gone, so is the savepoint
	err := t.send(ctx, "ROLLBACK TO SAVEPOINT "+savepoint)
	if err == nil {
		err = t.send(ctx, "RELEASE SAVEPOINT "+savepoint)
	}
	if err != nil {
		t.aborted = err
		return errors.Join(failed, t.explain(err))
	}
	t.aborted = nil
	return failed
}
