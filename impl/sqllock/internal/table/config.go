package table

import (
	"database/sql"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// DefaultName is the default name of the table.
const DefaultName = "lockstep_locks"

// maxChannel is the longest name of a channel that PostgreSQL accepts, in bytes.
const maxChannel = 63

// Config mirrors sqllock.Config, which documents the fields and converts to it.
type Config struct {
	Dialect          dialect.Dialect
	Table            string
	Notify           bool
	Accept           lock.Risk
	Clock            clock.Clock
	TTL              time.Duration
	RenewEvery       time.Duration
	NoRenew          bool
	RequestTimeout   time.Duration
	PollMin, PollMax time.Duration
	Rand             func() float64
	NewOwner         func() string
}

// Engine returns the engine's settings.
func (c Config) Engine() sqlengine.Config {
	return sqlengine.Config{
		Name: "sqllock", Dialect: c.Dialect,
		Clock: c.Clock, TTL: c.TTL, RenewEvery: c.RenewEvery, NoRenew: c.NoRenew,
		RequestTimeout: c.RequestTimeout, PollMin: c.PollMin, PollMax: c.PollMax,
		Rand: c.Rand, NewOwner: c.NewOwner,
	}
}

// NewProtocol returns the protocol for c. A bad setting is lock.ErrInvalid.
func NewProtocol(db *sql.DB, c Config) (Protocol, error) {
	if db == nil {
		return Protocol{}, fmt.Errorf("sqllock: %w: no database", lock.ErrInvalid)
	}
	table, err := sqlengine.TableName("sqllock", c.Dialect, c.Table, DefaultName)
	if err != nil {
		return Protocol{}, err
	}
	if c.Notify && len(sqlengine.Channel(table)) > maxChannel {
		return Protocol{}, fmt.Errorf("sqllock: %w: table name %q: with Notify it has at most %d bytes",
			lock.ErrInvalid, table, maxChannel)
	}
	return Protocol{
		Pool: sqlengine.Pool{DB: db}, Dialect: c.Dialect, Table: sqlengine.NewTable(table, table+"_floor"),
		notify: c.Notify, durably: sqlengine.Durably(c.Dialect, c.Clock), cached: new(atomic.Pointer[statements]),
	}, nil
}
