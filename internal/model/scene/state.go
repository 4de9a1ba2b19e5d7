package scene

import "github.com/lockstep-sim/lockstep/internal/base/i18n"

// Row is a named thing with a value over time, such as a balance, a queue entry or a clock.
type Row struct {
	Name  i18n.Text // "balance", "key 3", "B's clock"; at most 9 cells, unless the run chose the name
	Kind  RowKind
	Lane  int          // the store or client that has the thing
	Value Track[Value] // "120", "B: read", "10 of 10"; an empty Text means that the thing does not exist
}

// RowKind says what sort of thing a [Row] shows.
type RowKind string

// The kinds of rows.
const (
	RowData  RowKind = "data"  // a stored value, or its version
	RowEntry RowKind = "entry" // a place in a lock's queue; the value is its owner
	RowOwner RowKind = "owner" // the session, thread or instance that has the lock, and how many times
	RowIndex RowKind = "index" // the number of a store's latest change
	RowPool  RowKind = "pool"  // the connections in use
	RowClock RowKind = "clock" // a clock that differs from the others
)

// rowsOf returns [Run.Rows].
func rowsOf(x *index) []Row { return nil }

// gistOf words the request that a step executes, in about 16 cells, and its result, in about 12.
// The result of a plain success is empty.
func gistOf(x *index, step int) (asks, gets i18n.Text) {
	return Plain(x.events[step].Text), i18n.Text{}
}
