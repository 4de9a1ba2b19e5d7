package rowstore

import (
	"database/sql/driver"
	"slices"
)

// opNow is now() or CURRENT_TIMESTAMP as the whole value of a column. The model has no clock, so it stores [someValue].
const opNow = "NOW"

var timeTypes = []string{"TIMESTAMP", "TIMESTAMPTZ", "DATETIME", "DATE"}

func (e *expr) isNow() bool { return e.op == opNow }

// storedValue reads the value that an INSERT or an UPDATE gives a column.
func (p *parser) storedValue() *expr {
	start, at := p.next, p.peek().At
	if p.db.exact && p.takeNow() && !p.sees("+") && !p.sees("-") {
		return &expr{op: opNow, at: at}
	}
	p.next = start
	return p.expr()
}

// takeNow reads a call of the clock, and reports whether it was one. MySQL allows no space after NOW.
func (p *parser) takeNow() bool {
	mysql, name := p.db.innodb(), p.peek()
	switch {
	case p.take("CURRENT_TIMESTAMP"):
		return !p.sees("(") || p.takeFractionDigits() || mysql && p.take("(", ")")
	case p.take("NOW") && (!mysql || p.peek().At == name.End):
		return p.take("(", ")") || mysql && p.takeFractionDigits()
	}
	return false
}

func (p *parser) takeFractionDigits() bool {
	for _, digit := range "0123456" {
		if p.take("(", string(digit), ")") {
			return true
		}
	}
	return false
}

// checkNow refuses now() for a column that is no time, or whose order InnoDB's locks would follow.
// No unique key has such a column.
func (b binder) checkNow(e *expr, place int) {
	c := b.st.table.columns[place]
	if c.typ.kind != null && !slices.Contains(timeTypes, c.typ.name) {
		unsupported(e.at, otherThanNow(c), "now() for the column %s of type %s", c.name, c.typ.name)
	}
	if b.ordersLocks(place) {
		unsupported(e.at, "take the column out of that key", "now() for the column %s, which is in a key", c.name)
	}
}

// ordersLocks reports whether InnoDB's locks follow the order of a column, because it is in a key.
func (b binder) ordersLocks(place int) bool {
	hasColumn := func(ix *index) bool { return slices.Contains(ix.columns, place) }
	return b.db.innodb() && slices.ContainsFunc(b.st.table.indexes, hasColumn)
}

// hasUnknownOrder reports whether an index has a column that gets values which the model does not know.
func (t *table) hasUnknownOrder(ix *index) bool {
	return slices.ContainsFunc(ix.columns, func(i int) bool {
		c := t.columns[i]
		return c.typ.kind == other && (c.initial != nil || c.stamped)
	})
}

// checkUnchanged refuses an UPDATE on InnoDB that changes nothing in a row but the time, which may be the same as before.
// It also refuses a NULL that replaces a NULL in a column with a default: MySQL can take that for a change, and then
// applies ON UPDATE CURRENT_TIMESTAMP.
func (r *running) checkUnchanged(values []driver.Value) {
	columns := r.st.table.columns
	stamps := slices.ContainsFunc(columns, func(c column) bool { return c.stamped })
	for _, a := range r.st.set {
		if i := a.column.place; stamps && values[i] == nil && columns[i].initial != nil {
			r.doubt("leave ON UPDATE out of the table", "MySQL may count the row as changed, although %s stays NULL", columns[i].name)
		}
		if a.value.isNow() {
			r.doubt("leave now() out of the statement",
				"only the time in %s decides whether MySQL counts the row as changed", a.column.column.text)
		}
	}
}

// stamp applies MySQL's ON UPDATE CURRENT_TIMESTAMP to the new values of a changed row.
func (r *running) stamp(values []driver.Value) {
	for i := range values {
		isSet := func(a assignment) bool { return a.column.place == i }
		if r.st.table.columns[i].stamped && !slices.ContainsFunc(r.st.set, isSet) {
			values[i] = someValue
		}
	}
}
