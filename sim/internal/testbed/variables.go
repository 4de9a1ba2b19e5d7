package testbed

import (
	"database/sql/driver"
	"fmt"
	"math/big"
	"strings"

	"github.com/lockstep-sim/lockstep/base/verbs"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/realdb"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Condition is "if VARIABLE OP VALUE" or "if VARIABLE IS [NOT] NULL" before a step.
type Condition struct {
	Variable    string
	Op          string // one of [Compare], [verbs.IsNull] or [verbs.IsNotNull]
	Value       string // a number, a text in single quotes, or a $variable; empty in a test for NULL
	BeforeDelay bool   // the step's delay applies only if the condition is true
}

// Compare applies one of the operators = != < <= > >=, and panics for any other.
func Compare(a int64, op string, b int64) bool {
	switch op {
	case "=":
		return a == b
	case "!=":
		return a != b
	case "<":
		return a < b
	case "<=":
		return a <= b
	case ">":
		return a > b
	case ">=":
		return a >= b
	}
	panic(fmt.Sprintf("unchecked operator %q", op))
}

// variable is a result that a client has kept.
type variable struct {
	value        driver.Value // an int64; from SQL also a string or a simsql.Decimal; nil is NULL
	afterRefusal bool         // its client's latest attempt had been refused when it was set
}

// keep stores the results of a step in its variables, and returns those.
// A client that fails to read a resource returns early, as real code does with such an error.
func (c *Client) keep(s *Step, err error) (kept []trace.Variable) {
	for column, name := range s.Into {
		v := variable{afterRefusal: c.refused()}
		switch reads := s.Verb.Has(verbs.Reads); {
		case s.Verb.Has(verbs.SQL) && err != nil:
		case s.Verb.Has(verbs.SQL):
			v.value = c.sql.result(column)
		case reads && err != nil:
			c.returned = true
		case reads:
			v.value = c.reads[s.Args[0]]
		case err != nil:
			v.value = int64(0)
		default:
			v.value = int64(1)
		}
		c.variables[name] = v
		kept = append(kept, *c.show(name))
	}
	return kept
}

// show returns a variable in the form of a trace.
func (c *Client) show(name string) *trace.Variable {
	value := c.variables[name].value
	shown := &trace.Variable{Name: name, Value: simsql.Value(value)}
	if text, ok := value.(string); ok && strings.HasSuffix(shown.Value, "…'") {
		shown.Uncut = text
	}
	return shown
}

// valueOf returns the value of a number, a text in quotes or a $variable.
func (c *Client) valueOf(text string) driver.Value {
	switch text[0] {
	case '$':
		return c.variables[text[1:]].value
	case '\'':
		return strings.ReplaceAll(text[1:len(text)-1], "''", "'")
	}
	if sqltext.IsDecimal(text) {
		return simsql.Decimal(text)
	}
	return MustInteger(text)
}

// asNumber returns nil for a text and for NULL.
func asNumber(v driver.Value) *big.Rat {
	switch v := v.(type) {
	case int64:
		return big.NewRat(v, 1)
	case simsql.Decimal:
		n, _ := new(big.Rat).SetString(string(v))
		return n
	}
	return nil
}

// holdsTrue reports whether a step's condition is true. As in SQL, a comparison with NULL never is.
func (c *Client) holdsTrue(s *Step) bool {
	op, left := s.If.Op, c.variables[s.If.Variable].value
	if verbs.TestsNull(op) {
		return (left == nil) == (op == verbs.IsNull)
	}
	right := c.valueOf(s.If.Value)
	if realdb.IsMaskedTime(left) || realdb.IsMaskedTime(right) {
		c.x.doubt(c.Proc, trace.NewFact("unsure-clock", c.x.SQL.Store))
	}
	switch a, b := asNumber(left), asNumber(right); {
	case left == nil || right == nil:
		return false
	case a != nil && b != nil:
		return Compare(int64(a.Cmp(b)), op, 0)
	case a == nil && b == nil && (op == "=" || op == "!="):
		return (left == right) == (op == "=")
	}
	c.refuse(s, cannot(fmt.Sprintf(`its "if" compares %s with %s, but a text can only be equal to another text or not`,
		simsql.Value(left), simsql.Value(right))))
	return false
}

// spell returns a condition with a value on its right side.
func (c *Client) spell(cond *Condition) string {
	if verbs.TestsNull(cond.Op) {
		return cond.Variable + " " + cond.Op
	}
	return fmt.Sprintf("%s %s %s", cond.Variable, cond.Op, simsql.Value(c.valueOf(cond.Value)))
}

// missingValue returns the name of a variable that a step needs and that has no value, or "".
// A statement and a test for NULL take NULL like any other value.
func (c *Client) missingValue(s *Step) string {
	var operands []string
	if s.If != nil && !verbs.TestsNull(s.If.Op) {
		operands = append(operands, "$"+s.If.Variable, s.If.Value)
	}
	if s.Verb.Assign {
		operands = append(operands, s.Args[1])
	}
	for _, text := range operands {
		if c.valueOf(text) == nil {
			return strings.TrimPrefix(text, "$")
		}
	}
	return ""
}

// withValue returns the step with values in place of its $variables. Members of a group share their steps,
// so it changes a copy.
func (c *Client) withValue(s *Step) *Step {
	if s.Verb.Has(verbs.SQL) {
		return c.withArguments(s)
	}
	if !s.Verb.Assign || !strings.HasPrefix(s.Args[1], "$") {
		return s
	}
	value := c.show(s.Args[1][1:]).Value
	if _, whole := c.valueOf(s.Args[1]).(int64); !whole {
		c.refuse(s, cannot(fmt.Sprintf("%s is %s, and a resource takes only whole numbers", s.Args[1], value)))
		value = "0"
	}
	filled := *s
	filled.Args, filled.Text = []string{s.Args[0], value}, strings.Replace(s.Text, s.Args[1], value, 1)
	return &filled
}
