package rowstore

import (
	"cmp"
	"database/sql/driver"
	"fmt"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/simsql"
)

// table is a table with its rows in the order of their primary key. One without
// a primary key has a hidden number for it.
type table struct {
	name    string
	columns []column
	indexes []index // the first one is primary
	rows    []*row
	last    int64 // the last number that was given out
}

// index is the primary key or another index.
type index struct {
	columns         []int
	primary, unique bool
}

// row is one row with its history.
type row struct {
	key       []driver.Value // primary
	committed []version      // oldest first
	pending   *version       // the locker's uncommitted version
	locker    *transaction
	sharers   []*transaction // InnoDB: transactions whose INSERT found it as a duplicate
}

// version is the content of a row from a commit on; nil values mean that it does
// not exist.
type version struct {
	commit int64
	values []driver.Value
}

func (db *DB) table(name string) (*table, error) {
	t, ok := db.tables[name]
	if !ok {
		return nil, db.explain(noTable, name)
	}
	return t, nil
}

// at returns the row as tx sees it in a snapshot, or nil.
func (r *row) at(tx *transaction, snapshot int64) []driver.Value {
	if r.pending != nil && tx != nil && r.locker == tx {
		return r.pending.values
	}
	for _, v := range slices.Backward(r.committed) {
		if v.commit <= snapshot {
			return v.values
		}
	}
	return nil
}

// newest returns the row's latest committed version, or tx's own.
func (r *row) newest(tx *transaction) []driver.Value { return r.at(tx, 1<<62) }

// find returns the position at which the row with a primary key is or belongs.
func (t *table) find(key []driver.Value) (int, bool) {
	return slices.BinarySearchFunc(t.rows, key, func(r *row, key []driver.Value) int { return compareAll(r.key, key) })
}

// key returns the primary key of values, or a new row number if the table has none.
func (t *table) key(values []driver.Value) []driver.Value {
	if len(t.indexes[0].columns) == 0 {
		t.last++
		return []driver.Value{t.last}
	}
	return t.indexes[0].of(values)
}

// of returns the values of the index's columns.
func (ix index) of(values []driver.Value) []driver.Value {
	return slicex.Map(ix.columns, func(c int) driver.Value { return values[c] })
}

// entry returns a row's key in an index: its columns, then the primary key.
func (ix index) entry(r *row, values []driver.Value) []driver.Value {
	if ix.primary {
		return r.key
	}
	return append(ix.of(values), r.key...)
}

// compare orders values: NULL, numbers, texts.
func compare(a, b driver.Value) int {
	switch x := a.(type) {
	case int64:
		if y, ok := b.(int64); ok {
			return cmp.Compare(x, y)
		}
	case string:
		if y, ok := b.(string); ok {
			return cmp.Compare(x, y)
		}
	}
	return cmp.Compare(rank(a), rank(b))
}

func rank(v driver.Value) int {
	switch v.(type) {
	case nil:
		return 0
	case int64:
		return 1
	}
	return 2
}

// compareAll orders tuples; a prefix comes first.
func compareAll(a, b []driver.Value) int { return slices.CompareFunc(a, b, compare) }

// expr is a value in a statement: a literal, a column, or a sum.
type expr struct {
	literal     driver.Value
	column      string
	op          string
	left, right *expr
}

// value evaluates e for a row.
func (t *table) value(e expr, values []driver.Value) (driver.Value, error) {
	switch {
	case e.op != "":
		left, err := t.value(*e.left, values)
		if err != nil {
			return nil, err
		}
		right, err := t.value(*e.right, values)
		a, isNumber := left.(int64)
		b, areNumbers := right.(int64)
		switch {
		case err != nil:
			return nil, err
		case !isNumber || !areNumbers:
			return nil, fmt.Errorf("%v %s %v is no sum of numbers", left, e.op, right)
		case e.op == "-":
			return a - b, nil
		}
		return a + b, nil
	case e.column != "":
		i := t.column(e.column)
		if i < 0 {
			return nil, fmt.Errorf("there is no column %q in %s", e.column, t.name)
		}
		return values[i], nil
	}
	return e.literal, nil
}

// matches reports whether a row fulfils all conditions. A comparison with NULL
// does not.
func (t *table) matches(where []condition, values []driver.Value) (bool, error) {
	for _, c := range where {
		left, err := t.value(expr{column: c.column}, values)
		if err != nil {
			return false, err
		}
		fits := false
		for _, e := range c.values {
			right, err := t.value(e, values)
			if err != nil {
				return false, err
			}
			fits = fits || left != nil && right != nil && holds(compare(left, right), c.op)
		}
		if !fits {
			return false, nil
		}
	}
	return true, nil
}

func holds(order int, op string) bool {
	switch op {
	case "<":
		return order < 0
	case "<=":
		return order <= 0
	case ">":
		return order > 0
	case ">=":
		return order >= 0
	case "<>", "!=":
		return order != 0
	}
	return order == 0
}

// read executes a SELECT that locks nothing.
func (t *table) read(st *statement, tx *transaction, snapshot int64) simsql.Answer {
	found, err := t.matching(st, tx, snapshot)
	if err != nil {
		return failed(err)
	}
	if st.full(found) {
		found = found[:st.limit]
	}
	return t.project(st, found)
}

// matching returns the rows of a snapshot that match a statement, in its order.
func (t *table) matching(st *statement, tx *transaction, snapshot int64) (found []hit, err error) {
	for _, r := range t.rows {
		if found, err = t.keep(st, found, hit{r, r.at(tx, snapshot)}); err != nil {
			return nil, err
		}
	}
	t.sort(found, st.order)
	return found, nil
}

// keep adds a version of a row to found if it exists and matches the statement.
func (t *table) keep(st *statement, found []hit, h hit) ([]hit, error) {
	if h.values == nil {
		return found, nil
	}
	ok, err := t.matches(st.where, h.values)
	if ok {
		found = append(found, h)
	}
	return found, err
}

// hit is a row that a statement has found, with the values that it saw.
type hit struct {
	row    *row
	values []driver.Value
}

// sort puts rows into the order of a column; without one they keep that of the
// primary key.
func (t *table) sort(found []hit, order string) {
	if i := t.column(order); order != "" && i >= 0 {
		slices.SortStableFunc(found, func(a, b hit) int { return compare(a.values[i], b.values[i]) })
	}
}

// project returns the selected columns of the rows.
func (t *table) project(st *statement, found []hit) simsql.Answer {
	a := simsql.Answer{Columns: st.columns, Query: true}
	for _, h := range found {
		out := make([]driver.Value, len(st.exprs))
		for i, e := range st.exprs {
			v, err := t.value(e, h.values)
			if err != nil {
				return failed(err)
			}
			out[i] = v
		}
		a.Rows = append(a.Rows, out)
	}
	return a
}
