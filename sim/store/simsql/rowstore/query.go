package rowstore

import (
	"database/sql/driver"
	"slices"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
)

// hit is a row that a statement has found, with the values that it saw.
type hit struct {
	row    *row
	values []driver.Value
}

// query executes a SELECT.
func (r *running) query() simsql.Answer {
	st := r.st
	a := simsql.Answer{Query: true, Columns: st.labels}
	if st.limit == 0 {
		r.doubt("write LIMIT 1 or more", "its LIMIT is not above 0")
	}
	var found []hit
	switch {
	case st.table == nil:
		if r.db.cfg.Pooler && (st.exprs[0].op != "" || st.where != nil) {
			a.Backend = r.session.backend.id
		}
		if st.where == nil || isTrue(r.eval(st.where, nil)) {
			found = []hit{{}}
		}
	case st.lock == noLock:
		found = r.matching()
	default:
		r.lockRows(func(h hit) { found = append(found, h) })
		a.Scanned = r.db.innodb() && st.limit < 0 && r.plan().isFullScan()
	}
	if st.aggregates {
		r.group, found = found, []hit{{}}
	}
	if r.db.innodb() || st.lock == noLock { // PostgreSQL sorts before it locks
		r.sort(found)
	}
	for _, h := range found {
		a.Rows = append(a.Rows, slicex.Map(st.exprs, func(e *expr) driver.Value { return r.selected(e, h.values) }))
	}
	r.cut(&a, found)
	return a
}

// selected returns a value of the answer. MySQL gives a decimal the scale of its expression.
func (r *running) selected(e *expr, row []driver.Value) driver.Value {
	value := r.eval(e, row)
	if r.db.innodb() {
		value = e.typ.round(value)
	}
	if r.db.runsProgram() {
		return forProgram(e, value)
	}
	return forClient(value)
}

// cut applies LIMIT to an answer, and notes whether the order of its rows is open where that matters.
func (r *running) cut(a *simsql.Answer, found []hit) {
	differsFromTie := func(i, columns int) bool {
		for j, h := range found {
			if r.compareRows(found[i], h) == 0 && !slices.Equal(a.Rows[i][:columns], a.Rows[j][:columns]) {
				return true
			}
		}
		return false
	}
	for n := len(r.st.exprs); n > 0 && len(found) > 0 && differsFromTie(0, n); n-- {
		a.OpenColumn = n
	}
	if n := int(r.st.limit); 0 <= n && n < len(found) {
		if n > 0 && r.compareRows(found[n-1], found[n]) == 0 && differsFromTie(n, len(r.st.exprs)) {
			r.doubt(orderByKey, limitIsOpen)
		}
		a.Rows = a.Rows[:n]
	}
}

const limitIsOpen = "no ORDER BY says which rows its LIMIT keeps"

// matches reports whether a version of a row exists and fulfils the WHERE.
func (r *running) matches(values []driver.Value) bool {
	return values != nil && (r.st.where == nil || isTrue(r.eval(r.st.where, values)))
}

// matching returns the rows of the statement's snapshot that match.
func (r *running) matching() (found []hit) {
	if r.db.exact && r.db.innodb() && r.tx != nil && len(r.tx.written) > 0 {
		r.checkSnapshot()
	}
	for _, row := range r.st.table.rows {
		values := row.at(r.tx, r.snapshot)
		unclear := r.tx != nil && row.writer != r.tx && slices.Contains(r.tx.touched, row)
		if unclear && (r.matches(values) || r.matches(row.newest(r.tx))) {
			r.doubt("let the UPDATE change the row, or exclude it in the WHERE", "whether the snapshot shows a row that an UPDATE has left as it was depends on the binary log")
		}
		if r.matches(values) {
			found = append(found, hit{row, values})
		}
	}
	return found
}

// checkSnapshot refuses a snapshot with a unique key twice, once in an old row and once in the transaction's
// own. InnoDB stops at the first if it looks the key up.
func (r *running) checkSnapshot() {
	for _, ix := range r.st.table.indexes[1:] {
		var last []driver.Value
		for _, e := range ix.entries {
			key, values := e.key[:len(ix.columns)], e.row.at(r.tx, r.snapshot)
			if !ix.unique || values == nil || slices.Contains(key, nil) || compareAll(ix.of(values), key) != 0 {
				continue
			}
			if compareAll(key, last) == 0 {
				r.doubt("read with FOR UPDATE", "its snapshot has a unique key twice")
			}
			last = key
		}
	}
}

// sort puts rows into the order of the ORDER BY; equal ones keep theirs.
func (r *running) sort(found []hit) { slices.SortStableFunc(found, r.compareRows) }

func (r *running) compareRows(a, b hit) int {
	for _, o := range r.st.order {
		x, y := a.values[o.column.place], b.values[o.column.place]
		order := r.order(x, y)
		if nullsLast := !r.db.innodb() && (x == nil || y == nil); nullsLast != o.descending {
			order = -order
		}
		if order != 0 {
			return order
		}
	}
	return 0
}

// lockRows finds the rows of a statement, locks them, and passes each to visit.
func (r *running) lockRows(visit func(hit)) {
	if r.db.innodb() {
		r.lockOnInnoDB(visit)
	} else {
		r.lockOnPostgres(visit)
	}
}
