package rowstore

import (
	"database/sql/driver"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
)

// kind is a class of types. The model converts only an integer: to a decimal, or to a text when it stores a constant.
type kind string

const (
	null    kind = "" // NULL fits any kind
	integer kind = "an integer"
	decimal kind = "a decimal"
	text    kind = "a text"
	boolean kind = "a boolean"
	other   kind = "another type"
)

// valueType is the type of a column or an expression.
type valueType struct {
	kind     kind
	name     string // of a column's type
	min, max int64  // of an integer; max is also the length of a text, in characters

	// Of a decimal:
	whole    int64 // the most digits before the point
	scale    int32 // the digits after it, or anyScale; PostgreSQL heeds only that of a column
	unsigned bool
}

// binder resolves the columns of a statement. With Config.Exact, it also checks the types.
type binder struct {
	db *DB
	st *statement
}

func (db *DB) bind(st *statement) {
	b := binder{db, st}
	if st.verb == "SELECT" && st.exprs == nil {
		for _, c := range st.table.columns {
			st.exprs = append(st.exprs, &expr{op: opColumn, column: name{text: c.name}})
			st.labels = append(st.labels, c.name)
		}
	}
	for _, e := range st.expressions() {
		b.bind(e)
	}
	st.aggregates = slices.ContainsFunc(st.exprs, func(e *expr) bool { return e.any((*expr).isAggregate) })
	if db.exact {
		b.checkPlaces()
		b.checkSelect()
		b.checkChanges()
	}
}

// expressions returns all expressions of a statement, the selected ones first.
func (st *statement) expressions() []*expr {
	all := slices.Concat(st.exprs, []*expr{st.where}, slices.Concat(st.rows...))
	for _, o := range st.order {
		all = append(all, o.column)
	}
	for _, a := range st.set {
		all = append(all, a.column, a.value)
	}
	return slices.DeleteFunc(all, func(e *expr) bool { return e == nil })
}

func (b binder) bind(e *expr) {
	for _, arg := range e.args {
		b.bind(arg)
	}
	if e.isColumn() {
		if b.st.table == nil || b.st.verb == "INSERT" && b.st.onDup == dupFails {
			unsupported(e.at, "write a constant or a $variable; a text takes single quotes", "%q here", e.column.text)
		}
		if e.table != "" && e.table != b.st.alias {
			mistake(e.at, "the statement has no table %s", e.table)
		}
		e.place = b.db.mustPlace(b.st.table, e.column)
	}
	if b.db.exact {
		inferPlaceholders(e)
		b.db.tolerate(func() { e.typ = b.typeOf(e) })
	}
}

func (b binder) typeOf(e *expr) valueType {
	switch e.op {
	case "":
		return b.db.literalType(e.at, e.value)
	case opColumn:
		c := b.st.table.columns[e.place]
		if c.typ.kind == other && !e.assigned {
			b.refuseRead(e, c)
		}
		return c.typ
	case opNow:
		return valueType{kind: other}
	case "+", "-", "*", "/", "%":
		return b.arithmeticType(e)
	case "AND", "OR", "NOT":
		for _, arg := range e.args {
			b.needCondition(arg)
		}
	case "=", "<>", "!=", "<", "<=", ">", ">=", "IN", "IS NULL":
		commonType(e.args)
	case "COALESCE":
		return commonType(e.args)
	case "COUNT", countDistinct:
		return integerOf(64, false)
	case "SUM":
		if hasDecimal(e.args) {
			return commonType(e.args)
		}
		needKind(e.at, e.args[0].typ, integer)
		return integerOf(64, false)
	case "MIN", "MAX":
		if e.args[0].typ.kind == boolean {
			unsupported(e.at, "count the rows instead, with count(*) and a WHERE", "%s of booleans", e.op)
		}
		return e.args[0].typ
	case "||":
		unsupported(e.at, asConstant+"; for a condition, write OR", "the operator ||")
	default:
		for i, arg := range e.args {
			needKind(arg.at, arg.typ, functions[e.op].takes[i])
		}
	}
	return valueType{kind: boolean}
}

// refuseRead refuses a statement that reads a column whose type the model lacks.
func (b binder) refuseRead(e *expr, c column) {
	if e.at == 0 { // only a column that * stands for has no position
		c = slicex.Find(b.st.table.columns, func(c column) bool { return c.typ.kind == other }) // one refusal for all
		unsupported(0, "name the columns that you need", "SELECT * with the column %s of type %s", c.name, c.typ.name)
	}
	unsupported(e.at, otherType(c), "a statement that reads the column %s of type %s", c.name, c.typ.name)
}

func (db *DB) literalType(at int, value driver.Value) valueType {
	switch v := value.(type) {
	case nil:
		return valueType{}
	case bool:
		return valueType{kind: boolean}
	case string:
		db.admitText(at, v)
		return valueType{kind: text}
	case simsql.Decimal:
		return decimalLiteral(at, v)
	case int64:
		if math.MinInt32 <= v && v <= math.MaxInt32 {
			return integerOf(32, false)
		}
	}
	return integerOf(64, false)
}

// arithmeticType returns the range beyond which a server reports an overflow.
func (b binder) arithmeticType(e *expr) valueType {
	if hasDecimal(e.args) {
		if e.op != "+" && e.op != "-" {
			unsupported(e.at, "write the result as a constant, or keep the amount in cents, as a BIGINT", "%s with a decimal", e.op)
		}
		return commonType(e.args)
	}
	for _, arg := range e.args {
		needKind(arg.at, arg.typ, integer)
	}
	if !b.db.innodb() {
		return commonType(e.args)
	}
	unsigned := slices.ContainsFunc(e.args, func(arg *expr) bool { return arg.typ.kind == integer && arg.typ.min == 0 })
	return integerOf(64, unsigned)
}

// checkNulls refuses an operation on nothing but NULLs, for which PostgreSQL may find no type. It cannot be checked
// before the run, when all variables are NULL.
func (r *running) checkNulls() {
	if !r.db.exact || r.db.innodb() {
		return
	}
	typed := func(e *expr) bool { return e.typ.kind != null }
	untyped := func(e *expr) bool { return e.args != nil && !slices.ContainsFunc(e.args, typed) }
	const why = "all operands of an operation are NULL"
	for _, e := range r.st.expressions() {
		if e.any(untyped) {
			r.doubtNull(e, why)
			r.doubt("give one of them a value", why)
		}
	}
}

// commonType returns the widest type of expressions that must be of one kind.
func commonType(list []*expr) (common valueType) {
	if hasDecimal(list) {
		common = valueType{kind: decimal, whole: maxWholeDigits}
		for _, e := range list {
			needKind(e.at, e.typ, decimal)
			common.scale = max(common.scale, e.typ.scale)
		}
		return common
	}
	for _, e := range list {
		needKind(e.at, e.typ, common.kind)
		if common.kind == null || e.typ.max > common.max {
			common = e.typ
		}
	}
	return common
}

func needKind(at int, have valueType, want kind) {
	if have.kind != null && want != null && have.kind != want && (have.kind != integer || want != decimal) {
		unsupported(at, otherKind[want], "%s in the place of %s", have.kind, want)
	}
}

func (b binder) needCondition(e *expr) {
	if !b.db.innodb() || e.typ.kind != integer {
		needKind(e.at, e.typ, boolean)
	}
}

// checkPlaces checks the WHERE, and that aggregates and locks occur only where the model has them.
func (b binder) checkPlaces() {
	st := b.st
	if st.where != nil {
		b.needCondition(st.where)
	}
	for i, top := range st.expressions() {
		selected := i < len(st.exprs)
		top.any(func(e *expr) bool {
			nested := slices.ContainsFunc(e.args, func(arg *expr) bool { return arg.any((*expr).isAggregate) })
			if e.isAggregate() && (!selected || nested || st.table == nil) {
				unsupported(e.at, readFirst, "%s here", e.op)
			}
			if functions[e.op].takes != nil && (e != top || len(st.exprs) != 1 || st.table != nil) {
				unsupported(e.at, "give the call a SELECT of its own", "%s() within a larger statement", e.op)
			}
			return false
		})
	}
}

func (b binder) checkSelect() {
	st := b.st
	for _, o := range st.order {
		for i, label := range st.labels {
			if st.aggregates || strings.EqualFold(label, o.column.column.text) && !st.exprs[i].isSame(o.column) {
				unsupported(o.column.at, "order by a column of the table, or leave the ORDER BY out", "an ORDER BY of a computed value")
			}
		}
	}
	if !st.aggregates {
		return
	}
	if st.lock != noLock && !b.db.innodb() {
		mistake(0, "PostgreSQL does not allow FOR UPDATE with aggregate functions")
	}
	for _, e := range st.exprs {
		if c := e.ungrouped(); c != nil {
			unsupported(c.at, "read it with a SELECT of its own", "the column %s beside an aggregate", c.column.text)
		}
	}
}

// isSame reports whether e is the given column.
func (e *expr) isSame(column *expr) bool { return e.isColumn() && e.place == column.place }

// ungrouped returns a column of e that is outside all aggregates, or nil.
func (e *expr) ungrouped() *expr {
	if e.isColumn() {
		return e
	}
	if e.isAggregate() {
		return nil
	}
	return slicex.Find(slicex.Map(e.args, (*expr).ungrouped), func(c *expr) bool { return c != nil })
}

// checkChanges checks the values of an INSERT or an UPDATE.
func (b binder) checkChanges() {
	st, t := b.st, b.st.table
	for i, a := range st.set {
		b.db.tolerate(func() { b.checkValue(a.value, a.column.place) })
		switch place := a.column.place; {
		case t.columns[place].auto || slices.Contains(t.indexes[0].columns, place):
			unsupported(a.column.at, "DELETE the row, and INSERT a new one", "an UPDATE of a primary key or a generated id")
		case slices.ContainsFunc(st.set[:i], func(o assignment) bool { return o.column.place == place }):
			unsupported(a.column.at, "keep one of the assignments", "an UPDATE that sets a column twice")
		case a.column.table != "" && !b.db.innodb():
			mistake(a.column.at, "PostgreSQL does not allow the table's name before a column that is set")
		}
	}
	for _, row := range st.rows {
		for i, c := range t.columns {
			switch e := row[i]; {
			case e == nil && b.db.innodb() && c.notNull && !c.auto && c.initial == nil && !t.partial:
				mistake(0, "the column %s has no default, and the INSERT gives it no value", c.name)
			case e == nil:
			case c.autoOnly:
				unsupported(e.at, "leave the column out", "a value for the generated column %s", c.name)
			default:
				b.db.tolerate(func() { b.checkValue(e, i) })
			}
		}
	}
}

// checkValue checks the type of a value for the column at a place. An integer constant becomes a text if the column is one.
func (b binder) checkValue(e *expr, place int) {
	n, isInteger := e.value.(int64)
	switch c := b.st.table.columns[place]; {
	case e.placeholder > 0:
		e.infer(c.typ)
	case e.isNow():
		b.checkNow(e, place)
	case c.typ.kind == text && isInteger:
		e.value = strconv.FormatInt(n, 10)
		e.typ = b.db.literalType(e.at, e.value)
	case c.typ.kind == other && e.typ.kind != null:
		unsupported(e.at, b.otherValue(place), "a value for the column %s of type %s", c.name, c.typ.name)
	default:
		needKind(e.at, e.typ, c.typ.kind)
	}
}
