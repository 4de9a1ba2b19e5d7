package antipattern

import (
	"context"
	"database/sql"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/sqllock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/internal/table"
)

// ReleaseWithoutOwner releases by the name of the lock alone. A holder whose
// lease has ended frees the lock of its successor.
type ReleaseWithoutOwner struct{ *sqlengine.Engine }

// NewReleaseWithoutOwner returns a ReleaseWithoutOwner, with the errors of sqllock.New.
func NewReleaseWithoutOwner(db *sql.DB, cfg sqllock.Config) (*ReleaseWithoutOwner, error) {
	return newLock[ReleaseWithoutOwner](db, cfg, func(p table.Protocol) sqlengine.Protocol { return releaseWithoutOwner{p} })
}

type releaseWithoutOwner struct{ table.Protocol }

// Release implements sqlengine.Protocol.
func (p releaseWithoutOwner) Release(ctx context.Context, spec sqlengine.LeaseSpec) (bool, error) {
	changed, err := p.Exec(p.Rewrite(
		"UPDATE {table} SET owner = '', expires_ms = {now} WHERE name = ? AND owner <> ''"), spec.Key)(ctx)
	return changed > 0, err
}
