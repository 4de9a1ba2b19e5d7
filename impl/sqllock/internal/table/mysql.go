package table

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// readToken reports a holder's token as acquireMySQL does. It is an UPDATE, so that no proxy
// sends it to a replica.
const readToken = "UPDATE {table} SET token = LAST_INSERT_ID(token) WHERE name = ? AND owner = ?"

// takenOver is MySQL's count of affected rows for an upsert that has changed an existing row.
const takenOver = 2

func (p Protocol) grantMySQL(ctx context.Context, spec sqlengine.LeaseSpec) (lock.Token, bool, error) {
	r, err := p.Pool.Exec(ctx, p.statements().acquire,
		spec.Key, spec.Owner, spec.Millis(), spec.Owner, spec.Owner, spec.Millis())
	if err != nil {
		return 0, false, err
	}
	token, err := r.LastInsertId()
	if err != nil || token == 0 {
		return 0, false, err
	}
	affected, err := r.RowsAffected()
	if err == nil && affected != takenOver {
		token, err = p.tokenOfNewRow(ctx, spec, token)
	}
	return lock.Token(token), token != 0, err
}

// tokenOfNewRow checks the number that MySQL has reported for an inserted row. If the table has
// an AUTO_INCREMENT column, that is the row's id and not its token; see mysql_insert_id in the
// manual of the C API. All new rows start just above the floor, so without such a column the
// token has to be read only once after the floor has risen.
func (p Protocol) tokenOfNewRow(ctx context.Context, spec sqlengine.LeaseSpec, reported int64) (int64, error) {
	if reported == p.knownFloor.Load()+1 {
		return reported, nil
	}
	r, err := p.Pool.Exec(ctx, p.Rewrite(readToken), spec.Key, spec.Owner)
	if err != nil {
		return 0, sqlengine.AfterEffect(err)
	}
	token, err := r.LastInsertId()
	if token == reported {
		p.knownFloor.Store(token - 1)
	}
	return token, err
}
