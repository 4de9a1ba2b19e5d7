package sqlengine

import (
	"context"
	"sync/atomic"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
)

// Table is the table of one locker. On PostgreSQL, a name without a schema gets one at its
// first use and keeps it, whatever happens to a session's search_path. It is safe for
// concurrent use. A lock without a table has a nil Table, whose Attach and Pin do nothing.
type Table struct {
	names  []string // as configured: the table, and then its companion
	server Server
	keeper *lifecycle.Keeper
	pinned atomic.Pointer[pin]
}

// pin is the lasting answer for a [Table]: the schema that was found, if any, and the name for statements.
type pin struct{ schema, sql string }

// NewTable returns a Table for the names of a table and its companion, which [TableName] has checked.
func NewTable(names ...string) *Table { return &Table{names: names} }

// Attach connects t to its locker before the first request. The locker's events then name the table.
func (t *Table) Attach(s Server, keeper *lifecycle.Keeper, clk clock.Clock) {
	if t == nil {
		return
	}
	t.server, t.keeper = s, keeper
	if !dependsOnPath(s.Dialect, t.names[0]) || clock.Simulated(clk) { // a simulated database has one schema
		t.pinTo("")
	}
}

// Pin looks for the table until it has found it once; afterwards it sends nothing. A namesake in another
// schema may be lock.ErrUnsafeServer. A missing table is no error: the server reports it for the next statement.
func (t *Table) Pin(ctx context.Context) error { return t.pinWithin(ctx, context.WithCancel) }

func (t *Table) pinWithin(ctx context.Context, limit RequestLimit) error {
	if t == nil || t.pinned.Load() != nil {
		return nil
	}
	read := func(ctx context.Context, query string, _ []any, dest ...any) error { // resolve has no arguments
		return ExplainFullPool(t.server.DB, limit.Scan(ctx, t.server.DB.QueryRowContext, query, dest...))
	}
	p, err := t.Describe(Schema{Dialect: t.server.Dialect, Read: read, Tables: t.names}).resolve(ctx)
	if err == nil && p.HasTable {
		t.pinTo(p.Name)
	}
	return err
}

func (t *Table) pinTo(schema string) {
	name := Qualify(schema, t.names[0])
	if t.pinned.CompareAndSwap(nil, &pin{schema, name}) {
		t.keeper.SetTable(dropQuotes(name))
	}
}

// Describe returns s as the schema of t's locker.
func (t *Table) Describe(s Schema) Schema {
	s.forLock, s.accept, s.in = true, t.server.Accept, t.current().schema
	return s
}

// SQL returns the name for statements. A companion's name is that and a suffix.
func (t *Table) SQL() string { return t.current().sql }

// Configured returns the name that the locker was given.
func (t *Table) Configured() string { return t.names[0] }

func (t *Table) current() pin {
	if p := t.pinned.Load(); p != nil {
		return *p
	}
	return pin{sql: t.names[0]}
}
