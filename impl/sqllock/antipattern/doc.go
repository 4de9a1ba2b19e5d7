// Package antipattern contains lock tables that are WRONG, for lessons and tests: do not
// use it. Each type differs from package sqllock by one mistake, and takes the same
// configuration.
package antipattern

import (
	"database/sql"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/sqllock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/internal/table"
)

// build returns an engine for the correct protocol with one mistake applied.
func build(
	db *sql.DB, cfg sqllock.Config, mistake func(table.Protocol) sqlengine.Protocol,
) (*sqlengine.Engine, error) {
	p, err := table.NewProtocol(db, table.Config(cfg))
	if err != nil {
		return nil, err
	}
	return sqlengine.New(mistake(p), table.Config(cfg).Engine())
}
