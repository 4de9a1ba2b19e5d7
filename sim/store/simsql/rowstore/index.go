package rowstore

import (
	"database/sql/driver"
	"slices"

	"github.com/lockstep-sim/lockstep/base/slicex"
)

// index is the primary key or another index.
type index struct {
	columns []int
	unique  bool
	entries []*entry // by key
	// blurred means that the index has been searched for a text whose position depends on the collation.
	blurred bool
}

// entry is one row in an index.
type entry struct {
	key     []driver.Value // the index's columns; in a secondary index, the primary key follows
	row     *row
	lock    *lock // in the primary key, that of the row
	deleted bool
	writer  *transaction // the open one that has added or deleted it, or nil
}

// isGhost reports whether a committed transaction has deleted the entry. InnoDB purges it at some later time.
func (e *entry) isGhost() bool { return e.deleted && e.writer == nil }

// of returns the values of the index's columns.
func (ix *index) of(values []driver.Value) []driver.Value {
	return slicex.Map(ix.columns, func(c int) driver.Value { return values[c] })
}

// keyIn returns the key of a row with these values in one of the table's indexes.
func (t *table) keyIn(ix *index, r *row, values []driver.Value) []driver.Value {
	if ix == t.indexes[0] {
		return r.key
	}
	return append(ix.of(values), r.key...)
}

func begins(key, prefix []driver.Value) bool {
	return len(key) >= len(prefix) && compareAll(key[:len(prefix)], prefix) == 0
}

// seek returns the position of the first entry that is not below key.
func (ix *index) seek(key []driver.Value) int {
	i, _ := slices.BinarySearchFunc(ix.entries, key, func(e *entry, key []driver.Value) int { return compareAll(e.key, key) })
	for _, e := range ix.entries[max(i-1, 0):min(i+1, len(ix.entries))] {
		n := 0
		for n < len(key)-1 && equal(e.key[n], key[n]) {
			n++
		}
		ix.blurred = ix.blurred || n < len(key) && !orderIsKnown(e.key[n], key[n])
	}
	return i
}

// with returns the entries whose keys begin with prefix, in a slice of the index.
func (ix *index) with(prefix []driver.Value) []*entry {
	from := ix.seek(prefix)
	to := from
	for to < len(ix.entries) && begins(ix.entries[to].key, prefix) {
		to++
	}
	return ix.entries[from:to]
}

// find returns the entry of a row under a key, or nil.
func (ix *index) find(key []driver.Value, r *row) *entry {
	return slicex.Find(ix.with(key), func(e *entry) bool { return e.row == r })
}

// next returns the first entry that begins with prefix and is above the key last, or nil. With a nil last,
// it returns the first one. A scan calls it after each entry, because the index can change while the scan waits.
func (ix *index) next(prefix, last []driver.Value) *entry {
	i := ix.seek(prefix)
	if last != nil {
		i = ix.seek(last) + len(ix.with(last))
	}
	if i == len(ix.entries) || !begins(ix.entries[i].key, prefix) {
		return nil
	}
	return ix.entries[i]
}

// gapBefore returns the gap that ends at the first entry that is neither below key nor a ghost.
func (ix *index) gapBefore(key []driver.Value) gap { return ix.gapAt(ix.seek(key)) }

// gapAfter returns the gap that follows the entries that begin with prefix.
func (ix *index) gapAfter(prefix []driver.Value) gap {
	return ix.gapAt(ix.seek(prefix) + len(ix.with(prefix)))
}

// gapAt returns the gap before position i, as it is once all ghosts are purged. If it contains one, it is in doubt.
func (ix *index) gapAt(i int) gap {
	from, to := i, i
	for from > 0 && ix.entries[from-1].isGhost() {
		from--
	}
	for to < len(ix.entries) && ix.entries[to].isGhost() {
		to++
	}
	g := gap{index: ix, inDoubt: from < to}
	if from > 0 {
		g.lo = ix.entries[from-1].key
	}
	if to < len(ix.entries) {
		g.hi = ix.entries[to].key
	}
	return g
}
