// Package antipattern is wrong on purpose: its lock tables are for lessons and tests. Each type
// differs from package sqllock by one mistake, and takes the same configuration. Do not import or
// copy them.
package antipattern

import (
	"database/sql"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/sqllock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/internal/table"
)

// newLock returns a lock on the correct protocol with one mistake applied.
func newLock[T ~struct{ *sqlengine.Engine }](
	db *sql.DB, cfg sqllock.Config, mistake func(table.Protocol) sqlengine.Protocol,
) (*T, error) {
	p, err := table.NewProtocol(db, table.Config(cfg))
	if err != nil {
		return nil, err
	}
	e, err := sqlengine.New(mistake(p), table.Config(cfg).Engine())
	if err != nil {
		return nil, err
	}
	return &T{e}, nil
}
