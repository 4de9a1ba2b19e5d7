package rowstore

import (
	"database/sql/driver"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

// insert adds rows one after the other, and returns how many it has added or changed.
func (r *running) insert() (affected int64) {
	if r.db.innodb() {
		r.enterTable()
	}
	var ids reservation
	for _, exprs := range r.st.rows {
		mark := len(r.tx.undo)
		same := r.insertRow(r.fill(exprs, &ids))
		if same == nil {
			affected++
			continue
		}
		r.tx.back(mark)
		if r.st.onDup == dupUpdates {
			r.lock(&same.lock, false, nil)
			affected += r.change(hit{same, same.newest(r.tx)})
		}
	}
	return affected
}

// reservation holds the ids that an INSERT has drawn on InnoDB, which takes those for all its rows at once.
type reservation struct {
	last  int64
	given bool // a row has brought its own
}

// fill builds a row from the given values, the defaults and the next id.
func (r *running) fill(exprs []*expr, ids *reservation) []driver.Value {
	t := r.st.table
	values := make([]driver.Value, len(t.columns))
	for i, c := range t.columns {
		switch {
		case exprs[i] != nil:
			values[i] = r.stored(c, r.eval(exprs[i], values))
		case c.auto && !r.db.innodb():
			t.columns[i].lastID++
			values[i] = t.columns[i].lastID
		default:
			values[i] = r.stored(c, c.initial)
		}
	}
	auto := slices.IndexFunc(t.columns, func(c column) bool { return c.auto })
	if auto >= 0 && r.db.innodb() {
		own := values[auto]
		values[auto] = int64(1)
		r.checkRow(values) // a row that fails here draws no id
		values[auto] = r.idOnInnoDB(own, ids)
	}
	r.checkRow(values)
	return values
}

// idOnInnoDB returns a row's own id, or the next one in place of NULL or 0.
func (r *running) idOnInnoDB(own driver.Value, ids *reservation) driver.Value {
	t := r.st.table
	if isTrue(own) && ids.last > 0 || !isTrue(own) && ids.given {
		r.doubt("write an INSERT for each row", "it gives an id to some of its rows, and not to others")
	}
	ids.given = isTrue(own)
	if ids.given {
		id, _ := own.(int64)
		t.highestOwnID = max(t.highestOwnID, id)
		return own
	}
	if ids.last == 0 {
		if t.highestOwnID == t.lastID+1 {
			r.doubt("give every row its id, or none", "MySQL may skip the next id, which an unsuccessful INSERT has named")
		}
		ids.last, t.lastID = t.lastID, t.lastID+int64(len(r.st.rows))
	}
	ids.last++
	return ids.last
}

// stored returns a value as a column keeps it. An unsigned decimal rejects even a negative number that rounds to 0.
func (r *running) stored(c column, value driver.Value) driver.Value {
	if c.typ.kind == decimal {
		r.checkFit(c, value)
	}
	return c.typ.round(value)
}

// checkRow fails unless the values fit their columns.
func (r *running) checkRow(values []driver.Value) {
	for i, c := range r.st.table.columns {
		r.checkFit(c, values[i])
	}
	for i, c := range r.st.table.columns {
		if values[i] == nil && c.notNull {
			panic(failure{r.db.explain(notNull, c.name)})
		}
	}
}

// checkFit refuses a value that is too long or too large for its column.
func (r *running) checkFit(c column, value driver.Value) {
	fits := true
	switch v := value.(type) {
	case simsql.Decimal:
		fits = c.typ.holds(v)
	case int64:
		fits = c.typ.min <= v && v <= c.typ.max
		if c.typ.kind == decimal {
			fits = c.typ.holds(v)
		}
	case string: // some types drop the spaces at the end
		fits = c.typ.kind == other || int64(utf8.RuneCountInString(v)) <= c.typ.max && !strings.HasSuffix(v, " ")
	}
	if !fits {
		r.doubt("widen the column, or use a smaller value", "%s may not fit the column %s", simsql.Value(value), c.name)
	}
}

// insertRow adds a row. If another has one of its unique keys, it fails or, in an upsert, returns that row.
func (r *running) insertRow(values []driver.Value) (same *row) {
	t, primary := r.st.table, r.st.table.indexes[0]
	r.changed++
	n := &row{key: primary.of(values)}
	n.lock.row = n
	if primary.columns == nil {
		t.lastHidden++
		n.key = []driver.Value{t.lastHidden}
	}
	if same := r.makeRoom(primary, n.key, n); same != nil {
		return same
	}
	if old := primary.with(n.key); len(old) > 0 && r.db.innodb() {
		n = old[0].row
	} else {
		r.addRow(n)
	}
	r.addEntry(primary, n.key, n)
	r.tx.write(n, values)
	for _, ix := range t.indexes[1:] {
		key := t.keyIn(ix, n, values)
		if same := r.makeRoom(ix, key, n); same != nil {
			return same
		}
		r.addEntry(ix, key, n)
	}
	for i, c := range t.columns {
		if id, ok := values[i].(int64); ok && c.auto && r.db.innodb() {
			t.lastID = max(t.lastID, id)
		}
	}
	return nil
}

func (r *running) addRow(n *row) {
	t := r.st.table
	if entries := t.indexes[0].entries; r.db.exact && len(entries)-slicex.Count(entries, (*entry).isGhost) >= sqltext.MaxRows {
		mistake(0, "%s", simsql.TooManyRows("the table "+t.name))
	}
	i, _ := slices.BinarySearchFunc(t.rows, n, func(a, b *row) int { return compareAll(a.key, b.key) })
	t.rows = slices.Insert(t.rows, i, n)
	r.tx.onUndo(func() { t.rows = slices.DeleteFunc(t.rows, func(o *row) bool { return o == n }) })
}

// makeRoom waits until a row's key can go into an index. It treats a duplicate as insertRow does.
func (r *running) makeRoom(ix *index, key []driver.Value, own *row) (same *row) {
	unique := key[:len(ix.columns)]
	for waited := true; waited; {
		switch {
		case !ix.unique || len(unique) == 0 || slices.Contains(unique, nil):
			waited = false
		case r.db.innodb():
			same, waited = r.duplicateOnInnoDB(ix, unique)
		default:
			same, waited = r.duplicateOnPostgres(ix, unique, own)
		}
		if same != nil && r.st.onDup == dupFails {
			panic(failure{r.db.explain(duplicate, same.name().String())})
		}
		if same == nil && !waited && r.db.innodb() {
			waited = r.awaitGap(ix, key)
		}
	}
	return same
}

// addEntry puts a row into an index, or takes back the deletion of its entry.
func (r *running) addEntry(ix *index, key []driver.Value, n *row) {
	if e := ix.find(key, n); e != nil {
		r.markEntry(ix, e, false)
		return
	}
	e := &entry{key: key, row: n, lock: &lock{row: n}, writer: r.tx}
	if ix == r.st.table.indexes[0] {
		e.lock = &n.lock
	}
	ix.entries = slices.Insert(ix.entries, ix.seek(key), e)
	r.request(e.lock, false).take()
	r.tx.entries = append(r.tx.entries, placed{ix, e})
	r.tx.onUndo(func() {
		ix.entries = slices.DeleteFunc(ix.entries, func(o *entry) bool { return o == e })
		r.db.inherit(ix, e, true)
		switch {
		case !r.db.innodb():
		case r.tx.level == repeatableRead: // its own lock becomes one on the gap too
			r.tx.lockGap(ix.gapBefore(key))
		case r.waited || r.changed > 1: // it does if anybody has looked at the entry meanwhile
			r.tx.mayLockGap(ix.gapBefore(key))
		}
	})
}

// markEntry deletes an entry, or takes that back.
func (r *running) markEntry(ix *index, e *entry, deleted bool) {
	if r.db.innodb() {
		r.lock(e.lock, false, nil)
	}
	before := *e
	e.deleted, e.writer = deleted, r.tx
	r.tx.entries = append(r.tx.entries, placed{ix, e})
	r.tx.onUndo(func() {
		*e = before
		if e.isGhost() {
			r.db.inherit(ix, e, false)
			r.tx.mayLockGap(ix.gapBefore(e.key))
		} else if !e.lock.isOfRow() {
			e.lock.undoneBy = r.tx
		}
	})
}

// modify executes an UPDATE or a DELETE, and returns the number of changed rows.
func (r *running) modify() (affected int64) {
	r.lockRows(func(h hit) { affected += r.change(h) })
	return affected
}

// change updates or deletes a locked row. It returns 1, or 0 if InnoDB finds nothing to change and counts only changes.
func (r *running) change(h hit) int64 {
	t, values := r.st.table, r.assign(h.values)
	if r.db.innodb() && compareAll(values, h.values) == 0 {
		r.checkUnchanged(values)
		r.unchanged = true
		if r.tx.snapshot >= 0 && compareAll(h.row.at(r.tx, r.tx.snapshot), values) != 0 {
			r.tx.touched = append(r.tx.touched, h.row)
		}
		if r.db.cfg.Matched {
			return 1
		}
		return 0
	}
	r.stamp(values)
	r.tx.write(h.row, values)
	r.changed++
	for _, ix := range t.indexes {
		old := t.keyIn(ix, h.row, h.values)
		if values != nil && compareAll(old, t.keyIn(ix, h.row, values)) == 0 {
			continue
		}
		r.markEntry(ix, ix.find(old, h.row), true)
		if values != nil {
			key := t.keyIn(ix, h.row, values)
			r.makeRoom(ix, key, h.row)
			r.addEntry(ix, key, h.row)
		}
	}
	return 1
}

// assign returns the values after SET, or nil for a statement without one. In MySQL, an assignment sees
// the results of those before it.
func (r *running) assign(old []driver.Value) []driver.Value {
	if r.st.set == nil {
		return nil
	}
	values := slices.Clone(old)
	if r.db.innodb() {
		old = values
	}
	for _, a := range r.st.set {
		values[a.column.place] = r.stored(r.st.table.columns[a.column.place], r.eval(a.value, old))
	}
	r.checkRow(values)
	return values
}

// changes reports whether the statement sets a column of an index.
func (st *statement) changes(ix *index) bool {
	return slices.ContainsFunc(st.set, func(a assignment) bool { return slices.Contains(ix.columns, a.column.place) })
}

func (st *statement) changesUniqueKey() bool {
	return slices.ContainsFunc(st.table.indexes, func(ix *index) bool { return ix.unique && st.changes(ix) })
}
