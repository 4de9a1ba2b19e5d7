package rowstore

import (
	"database/sql/driver"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

// runsProgram reports whether the running statement is a program's own; see [Config.Program].
func (db *DB) runsProgram() bool { return db.exact && db.cfg.Program }

// placeholder reads $1, $2 and so on, as a literal with the argument's value.
func (p *parser) placeholder() *expr {
	t := p.token()
	n, _ := strconv.Atoi(t.Text[1:])
	if t.Text[0] != '$' || n < 1 || n > len(p.args) {
		mistake(t.At, "%s has no argument", t.Text)
	}
	switch v := p.args[n-1].(type) {
	case nil, bool, int64:
	case string:
		if !sqltext.IsText(v) {
			mistake(t.At, "%s is not a valid text", t.Text)
		}
	default:
		unsupported(t.At, "", "an argument of type %T", v)
	}
	return &expr{value: p.args[n-1], placeholder: n, at: t.At}
}

// inferPlaceholders gives the placeholders among the operands of e the type of the other operands, as PostgreSQL does.
func inferPlaceholders(e *expr) {
	if !slices.Contains([]string{"=", "<>", "!=", "<", "<=", ">", ">=", "IN", "+", "-", "*", "/", "%"}, e.op) {
		return
	}
	others := slicex.Filter(e.args, func(arg *expr) bool { return arg.placeholder == 0 })
	for _, arg := range e.args {
		if arg.placeholder > 0 {
			arg.infer(commonType(others))
		}
	}
}

// infer sets the type of a placeholder. It refuses an argument that the driver would have to convert, or could not.
func (e *expr) infer(t valueType) {
	if t.kind == null {
		return
	}
	needKind(e.at, e.typ, t.kind)
	if n, ok := e.value.(int64); ok && t.kind == integer && (n < t.min || n > t.max) {
		mistake(e.at, "$%d is out of range for its type", e.placeholder)
	}
	if t.kind == integer { // its range decides when arithmetic overflows
		e.typ = t
	}
	e.inferred = true
}

// checkArguments refuses a statement unless each of its count arguments has exactly one type. Only an integer may
// occur twice, because a text can be TEXT in one place and VARCHAR in another.
func (st *statement) checkArguments(count int) {
	uses := map[int]*expr{}
	for _, top := range st.expressions() {
		top.any(func(e *expr) bool {
			switch first := uses[e.placeholder]; {
			case e.placeholder == 0:
			case !e.inferred:
				unsupported(e.at, "", "$%d where no column gives it a type", e.placeholder)
			case first == nil:
				uses[e.placeholder] = e
			case e.typ.kind != integer || e.typ.max != first.typ.max || e.typ.name == "":
				unsupported(e.at, "", "$%d in two places, unless both are integer columns of one type", e.placeholder)
			}
			return false
		})
	}
	if len(uses) != count {
		mistake(0, "the statement uses %d of its %d arguments", len(uses), count)
	}
}

// defaultLabel returns PostgreSQL's name for a computed column.
func (e *expr) defaultLabel() string {
	_, isCall := functions[e.op]
	switch {
	case e.op == countDistinct:
		return "count"
	case isCall, e.isAggregate():
		return strings.ToLower(e.op)
	}
	return "?column?"
}

// forProgram returns the value of e as pgx does, which gives a NUMERIC as a string. A sum of BIGINTs is one too.
func forProgram(e *expr, value driver.Value) driver.Value {
	sumsBigints := e.any(func(part *expr) bool { return part.op == "SUM" && part.args[0].typ.max > math.MaxInt32 })
	if sumsBigints && e.any(func(part *expr) bool { return part.op == "/" }) { // its result would have a fraction of zeros
		unsupported(e.at, "", "a division with a sum of BIGINTs")
	}
	if value != nil && (e.typ.kind == decimal || e.typ.kind == integer && sumsBigints) {
		return fmt.Sprint(value)
	}
	return value
}
