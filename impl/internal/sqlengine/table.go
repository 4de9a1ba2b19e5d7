package sqlengine

import (
	"context"
	"database/sql"
	"sync/atomic"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// Table is the table of one locker. On PostgreSQL, a name without a schema gets one at its
// first use and keeps it, whatever happens to a session's search_path. It is safe for
// concurrent use. A lock without a table has a nil Table, whose Attach and Pin do nothing.
type Table struct {
	dialect dialect.Dialect
	names   []string // as configured: the table, and then its companion
	db      *sql.DB
	accept  lock.Risk
	keeper  *lifecycle.Keeper
	pinned  atomic.Pointer[pin]
}

// pin is the lasting answer for a [Table].
type pin struct {
	location Location
	sql      string
}

// NewTable returns a Table for the names of a table and its companion, which [TableName] has checked.
func NewTable(d dialect.Dialect, names ...string) *Table { return &Table{dialect: d, names: names} }

// Attach connects t to its locker before the first request. The locker's events then name the table.
func (t *Table) Attach(s Server, keeper *lifecycle.Keeper, clk clock.Clock) {
	if t == nil {
		return
	}
	t.db, t.accept, t.keeper = s.DB, s.Accept, keeper
	if !dependsOnPath(t.dialect, t.names[0]) || clock.Simulated(clk) { // a simulated database has one schema
		t.pinTo(Location{})
	}
}

// Pin looks for the table until it has found it once; afterwards it sends nothing. A namesake in another
// schema may be lock.ErrUnsafeServer. A missing table is no error: the server reports it for the next statement.
func (t *Table) Pin(ctx context.Context) error {
	return t.pinWithin(ctx, context.WithCancel)
}

func (t *Table) pinWithin(ctx context.Context, limit RequestLimit) error {
	if t == nil || t.pinned.Load() != nil {
		return nil
	}
	conn, err := limit.conn(ctx, t.db)
	if err != nil {
		return err
	}
	defer conn.Close()
	read := func(ctx context.Context, query string, _ []any, dest ...any) error { // resolve has no arguments
		return limit.Scan(ctx, conn, query, dest...)
	}
	p, err := t.Describe(Schema{Dialect: t.dialect, Read: read, Tables: t.names}).resolve(ctx)
	if err == nil && p.exists {
		t.pinTo(p.Location)
	}
	return err
}

// Describe returns s as the schema of t's locker.
func (t *Table) Describe(s Schema) Schema {
	s.ForLock, s.Accept, s.Location = true, t.accept, t.Location()
	return s
}

func (t *Table) pinTo(location Location) {
	name := location.Qualify(t.names[0])
	if t.pinned.CompareAndSwap(nil, &pin{location, escapeMarkers(name)}) {
		t.keeper.SetTable(dropQuotes(name))
	}
}

// SQL returns the name for statements. A companion's name is that and a suffix.
func (t *Table) SQL() string {
	if p := t.pinned.Load(); p != nil {
		return p.sql
	}
	return t.names[0]
}

// Configured returns the name that the locker was given.
func (t *Table) Configured() string { return t.names[0] }

// Location returns the schema that Pin has found, if any.
func (t *Table) Location() Location {
	if p := t.pinned.Load(); p != nil {
		return p.location
	}
	return Location{}
}
