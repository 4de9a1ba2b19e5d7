package antipattern

import (
	"context"
	"database/sql"
	"strconv"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/internal/table"
)

// ApplicationClock decides expiry by the application's clock. A client with a fast clock
// takes a lock over early, and a client that pauses after reading its clock writes an
// expiry in the past.
type ApplicationClock struct{ *sqlengine.Engine }

// NewApplicationClock returns an ApplicationClock that reads cfg.Clock.
func NewApplicationClock(db *sql.DB, cfg sqllock.Config) (*ApplicationClock, error) {
	clk := clock.Or(cfg.Clock)
	return newLock[ApplicationClock](db, cfg, func(p table.Protocol) sqlengine.Protocol { return applicationClock{p, clk} })
}

// applicationClock implements sqlengine.Protocol.
type applicationClock struct {
	correct table.Protocol
	clk     clock.Clock
}

// now returns the correct protocol, with the application's time in place of the
// database's.
func (p applicationClock) now() table.Protocol {
	return p.correct.WithNow(strconv.FormatInt(clock.Wall(p.clk).UnixMilli(), 10))
}

// Grant implements sqlengine.Protocol.
func (p applicationClock) Grant(ctx context.Context, spec sqlengine.LeaseSpec) (lock.Token, bool, error) {
	return p.now().Grant(ctx, spec)
}

// Renew implements sqlengine.Protocol.
func (p applicationClock) Renew(ctx context.Context, spec sqlengine.LeaseSpec) (bool, error) {
	return p.now().Renew(ctx, spec)
}

// Release implements sqlengine.Protocol.
func (p applicationClock) Release(ctx context.Context, spec sqlengine.LeaseSpec) (bool, error) {
	return p.now().Release(ctx, spec)
}
