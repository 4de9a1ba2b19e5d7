package stage

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/verbs"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Condition is "if VARIABLE OP VALUE" before a step.
type Condition struct {
	Variable    string
	Op          string // see [Compare]
	Value       string // a whole number or a $variable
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
	value        int64
	afterRefusal bool // its client's latest attempt had been refused when it was set
}

// keep stores the result of a step in its variable and returns that, or nil if the step has none.
// A client that fails to read the value returns early, as real code does with such an error.
func (c *Client) keep(s *Step, err error) *trace.Variable {
	if s.Into == "" {
		return nil
	}
	v := variable{afterRefusal: c.refused()}
	switch reads := s.Verb.Has(verbs.Reads); {
	case reads && err != nil:
		delete(c.variables, s.Into)
		c.returned = true
		return c.show(s.Into)
	case reads:
		v.value = c.reads[s.Args[0]]
	case err == nil:
		v.value = 1
	}
	c.variables[s.Into] = v
	return c.show(s.Into)
}

// show returns a variable in the form of a trace.
func (c *Client) show(name string) *trace.Variable {
	v, set := c.variables[name]
	if !set {
		return &trace.Variable{Name: name, Value: trace.Null}
	}
	return &trace.Variable{Name: name, Value: strconv.FormatInt(v.value, 10)}
}

// number returns the value of a whole number or a $variable. It reports false for a variable without a value.
func (c *Client) number(text string) (int64, bool) {
	if name, isVariable := strings.CutPrefix(text, "$"); isVariable {
		v, set := c.variables[name]
		return v.value, set
	}
	return MustInteger(text), true
}

// holdsTrue reports whether a condition is true. As in SQL, a comparison with NULL never is.
func (c *Client) holdsTrue(cond *Condition) bool {
	left, leftSet := c.variables[cond.Variable]
	right, rightSet := c.number(cond.Value)
	return leftSet && rightSet && Compare(left.value, cond.Op, right)
}

// spell returns a condition with a number on its right side.
func (c *Client) spell(cond *Condition) string {
	right, _ := c.number(cond.Value)
	return fmt.Sprintf("%s %s %d", cond.Variable, cond.Op, right)
}

// missingValue returns the name of a variable that a step uses and that has no value, or "".
func (c *Client) missingValue(s *Step) string {
	var operands []string
	if s.If != nil {
		operands = append(operands, "$"+s.If.Variable, s.If.Value)
	}
	if s.Verb.Assign {
		operands = append(operands, s.Args[1])
	}
	for _, text := range operands {
		if _, set := c.number(text); !set {
			return strings.TrimPrefix(text, "$")
		}
	}
	return ""
}

// withValue returns the step with a number in place of its $variable. Members of a group share their steps,
// so it changes a copy.
func (c *Client) withValue(s *Step) *Step {
	if !s.Verb.Assign || !strings.HasPrefix(s.Args[1], "$") {
		return s
	}
	value := c.show(s.Args[1][1:]).Value
	filled := *s
	filled.Args, filled.Text = []string{s.Args[0], value}, strings.Replace(s.Text, s.Args[1], value, 1)
	return &filled
}
