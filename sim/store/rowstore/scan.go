package rowstore

import (
	"database/sql/driver"
	"errors"
	"slices"

	"github.com/go-sql-driver/mysql"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
)

// isDeadlock recognizes the error that undoes a whole transaction on InnoDB.
func isDeadlock(err error) bool {
	var e *mysql.MySQLError
	return errors.As(err, &e) && e.Number == mysqlErrors[deadlock].Number
}

// lockRows finds the rows of a statement and locks them. It ends early with a
// wait for the first one that it has to wait for.
func (db *DB) lockRows(r *running, t *table) ([]hit, *wait, error) {
	if db.innodb() {
		return db.scan(r, t)
	}
	return db.lockMatching(r, t)
}

// lockMatching locks as PostgreSQL does: the rows that match in the statement's snapshot, each
// rechecked once it is locked.
func (db *DB) lockMatching(r *running, t *table) (found []hit, w *wait, err error) {
	candidates, err := t.matching(r.st, r.tx, r.snapshot)
	if err != nil {
		return nil, nil, err
	}
	for _, c := range candidates {
		if r.st.full(found) {
			break
		}
		if found, w, err = db.lockRow(r, t, c.row, found); w != nil || err != nil {
			return nil, w, err
		}
	}
	return found, nil, nil
}

// full reports whether LIMIT is reached.
func (st *statement) full(found []hit) bool { return st.limit >= 0 && int64(len(found)) >= st.limit }

// lockRow locks a row and adds it to found if its newest version matches. A row that another
// transaction has locked is skipped, refused or waited for.
func (db *DB) lockRow(r *running, t *table, row *row, found []hit) ([]hit, *wait, error) {
	switch {
	case db.free(row, r.tx):
		r.tx.lock(row)
		found, err := t.keep(r.st, found, hit{row, row.newest(r.tx)})
		return found, nil, err
	case r.st.lock == lockSkips:
		return found, nil, nil
	case r.st.lock == lockNoWait:
		return nil, nil, db.fail(lockedNow)
	}
	return nil, &wait{running: r, row: row}, nil
}

// scan locks as InnoDB does: every row and gap that it passes in an index.
func (db *DB) scan(r *running, t *table) (found []hit, w *wait, err error) {
	path := t.path(r.st.where)
	entries := t.entries(path.index)
	if path.points != nil {
		return db.lookUp(r, t, path, entries)
	}
	i, g := t.seek(path.index, entries, path.prefix)
	for ; i < len(entries) && begins(entries[i].key, path.prefix) && !r.st.full(found); i++ {
		if found, w, err = db.lockRow(r, t, entries[i].row, found); w != nil || err != nil {
			return nil, g.upTo(w, r.tx, entries, i), err
		}
	}
	switch {
	case i > 0 && r.st.full(found): // LIMIT ends the walk at the last row
		g.hi = entries[i-1].key
	case i < len(entries):
		g.hi = entries[i].key
	}
	r.tx.addGap(g)
	if path.index != 0 {
		t.sort(found, r.st.order)
	}
	return found, nil, nil
}

// seek returns the position of the first entry that is not below key, and a gap that begins
// after the entry before it.
func (t *table) seek(index int, entries []entry, key []driver.Value) (int, gap) {
	i, _ := slices.BinarySearchFunc(entries, key, func(e entry, key []driver.Value) int {
		return compareAll(e.key, key)
	})
	g := gap{table: t, index: index}
	if i > 0 {
		g.lo = entries[i-1].key
	}
	return i, g
}

// upTo ends a scan early, at entry i: the gap before the entries that are locked
// stays closed, and the one before the entry that w waits for is closed while it
// waits.
func (g gap) upTo(w *wait, tx *transaction, entries []entry, i int) *wait {
	if w != nil {
		next := g
		if i > 0 {
			next.lo = entries[i-1].key
		}
		next.hi = entries[i].key
		w.gap = &next
	}
	if i > 0 && compareAll(g.lo, entries[i-1].key) < 0 {
		g.hi = entries[i-1].key
		tx.addGap(g)
	}
	return w
}

// lookUp locks the rows with given values of a unique index, and the gap where
// there is none.
func (db *DB) lookUp(r *running, t *table, path path, entries []entry) (found []hit, w *wait, err error) {
	for _, point := range path.points {
		i, g := t.seek(path.index, entries, point)
		if i < len(entries) && (path.index == 0 && compareAll(entries[i].key, point) == 0 || begins(entries[i].key, point)) {
			if found, w, err = db.lockRow(r, t, entries[i].row, found); w != nil || err != nil {
				return nil, w, err
			}
			continue
		}
		if i < len(entries) {
			g.hi = entries[i].key
		}
		r.tx.addGap(g)
	}
	return found, nil, nil
}

func (tx *transaction) addGap(g gap) {
	same := func(o gap) bool {
		return o.table == g.table && o.index == g.index && compareAll(o.lo, g.lo) == 0 && compareAll(o.hi, g.hi) == 0
	}
	if !slices.ContainsFunc(tx.gaps, same) {
		tx.gaps = append(tx.gaps, g)
	}
}

// path is an access path.
type path struct {
	index  int
	points [][]driver.Value // look-ups by a unique key
	prefix []driver.Value   // or a range: what entries begin with; none for all
}

func begins(key, prefix []driver.Value) bool {
	return len(key) >= len(prefix) && compareAll(key[:len(prefix)], prefix) == 0
}

// path chooses how the rows are found: by a unique key, by the first column of
// another index, or by looking at all of them.
func (t *table) path(where []condition) path {
	for i, ix := range t.indexes {
		if !ix.unique || len(ix.columns) != 1 {
			continue
		}
		if c := t.equality(where, ix.columns[0]); c != nil {
			points := slicex.Map(c.values, func(e expr) []driver.Value { return []driver.Value{e.literal} })
			return path{index: i, points: points}
		}
	}
	for i, ix := range t.indexes {
		if len(ix.columns) == 0 {
			continue
		}
		if c := t.equality(where, ix.columns[0]); c != nil && c.op == "=" {
			return path{index: i, prefix: []driver.Value{c.values[0].literal}}
		}
	}
	return path{}
}

// equality returns the condition that compares a column with constants.
func (t *table) equality(where []condition, column int) *condition {
	for i, c := range where {
		constant := !slices.ContainsFunc(c.values, func(e expr) bool { return e.column != "" || e.op != "" })
		if constant && (c.op == "=" || c.op == "IN") && t.column(c.column) == column {
			return &where[i]
		}
	}
	return nil
}

// entry is one row in an index.
type entry struct {
	key []driver.Value
	row *row
}

// entries returns the committed and pending rows in the order of an index.
func (t *table) entries(i int) []entry {
	var out []entry
	for _, r := range t.rows {
		values := r.newest(r.locker)
		if values == nil && r.pending != nil { // deleted, not yet for everybody
			values = r.newest(nil)
		}
		if values != nil {
			out = append(out, entry{t.indexes[i].entry(r, values), r})
		}
	}
	slices.SortStableFunc(out, func(a, b entry) int { return compareAll(a.key, b.key) })
	return out
}
