package rowlock

import (
	"context"
	"errors"
	"strconv"
)

// Try runs part under a savepoint. If part fails, its changes are rolled back and the
// transaction can continue. PostgreSQL needs this, because there any error aborts the
// transaction. Try does not recover from a deadlock or a serialization failure: MySQL has then
// rolled back everything, and on PostgreSQL the Tx gives up too. [DB.InTx] then starts again, and
// [InLease] loses its lock.
func (t *Tx) Try(ctx context.Context, part func(context.Context) error) error {
	savepoint := "lockstep"
	if t.depth > 0 { // on MySQL a savepoint replaces an older one of the same name
		savepoint += strconv.Itoa(t.depth)
	}
	t.depth++
	defer func() { t.depth-- }()
	if _, err := t.Exec(ctx, "SAVEPOINT "+savepoint); err != nil {
		return err
	}
	failed := part(ctx)
	if failed == nil {
		_, err := t.Exec(ctx, "RELEASE SAVEPOINT "+savepoint)
		return err
	}
	if t.ended {
		return failed
	}
	t.suspect = nil // if the transaction is gone, so is the savepoint
	err := t.send(ctx, "ROLLBACK TO SAVEPOINT "+savepoint)
	if err == nil {
		err = t.send(ctx, "RELEASE SAVEPOINT "+savepoint)
	}
	if err != nil {
		t.end(err)
		return errors.Join(failed, t.explain(err))
	}
	t.aborted = nil
	return failed
}
