package antipattern

import (
	"context"
	"database/sql"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/impl/sqllock/internal/table"
)

// ExpiryFirst takes over an expired row on MySQL by assigning the expiry before the
// owner. MySQL assigns from left to right, so the owner's condition sees the new expiry
// and never holds. The row keeps the OLD owner, but the caller sees a changed row and
// believes that it has the lock.
type ExpiryFirst struct{ *sqlengine.Engine }

// NewExpiryFirst returns an ExpiryFirst. Other databases than MySQL are lock.ErrInvalid:
// they assign all columns at once, so the statement would be correct.
func NewExpiryFirst(db *sql.DB, cfg sqllock.Config) (*ExpiryFirst, error) {
	if kind := cfg.Dialect.Kind(); kind != dialect.KindMySQL {
		return nil, fmt.Errorf("antipattern: %w: the order of assignments does no harm on %s", lock.ErrInvalid, kind)
	}
	return newLock[ExpiryFirst](db, cfg, func(p table.Protocol) sqlengine.Protocol { return expiryFirst{p} })
}

type expiryFirst struct{ table.Protocol }

const acquireExpiryFirst = `
INSERT INTO {table} (name, owner, token, expires_ms)
VALUES (?, ?, 1, {now} + ?)
ON DUPLICATE KEY UPDATE
token = IF(expires_ms < {now}, token + 1, token),
expires_ms = IF(expires_ms < {now}, {now} + ?, expires_ms),
owner = IF(expires_ms < {now}, ?, owner)`

// Grant implements sqlengine.Protocol.
func (p expiryFirst) Grant(ctx context.Context, spec sqlengine.LeaseSpec) (lock.Token, bool, error) {
	upsert := p.Exec(p.Rewrite(acquireExpiryFirst), spec.Key, spec.Owner, spec.Millis(), spec.Millis(), spec.Owner)
	changed, err := upsert(ctx) // INSERT, or UPDATE the expiry and then the owner
	return 0, changed > 0, err
}
