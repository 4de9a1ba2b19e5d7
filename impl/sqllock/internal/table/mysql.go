package table

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// grantMySQL sends the upsert, and then reads the row to learn who has it. The upsert's reply
// proves only a refusal: a trigger can change a row that was not granted, and both triggers and
// AUTO_INCREMENT overwrite a number that LAST_INSERT_ID(x) would pass back.
func (p Protocol) grantMySQL(ctx context.Context, spec sqlengine.LeaseSpec) (lock.Token, bool, error) {
	s := p.statements()
	changed, err := p.changed(ctx, s.acquire, spec.Key, spec.Owner, spec.Millis(), spec.Owner, spec.Owner, spec.Millis())
	if err != nil || !changed {
		return 0, false, err
	}
	token, err := p.Pool.Number(ctx, s.readToken, spec.Key, spec.Owner)
	if err != nil {
		return 0, false, sqlengine.AfterEffect(err)
	}
	return lock.Token(token.Int64), token.Valid, nil
}
