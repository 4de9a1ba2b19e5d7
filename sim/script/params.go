package script

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/sim/internal/testbed"
)

// Param is a parameter of a scenario: one of the language's own, or one that the
// scenario declares.
type Param struct {
	Name    string
	Type    Type
	Choices []string // TypeChoice: the allowed words
	Default string
	Least   time.Duration // TypeDuration: the shortest value
	Range   *Range        // TypeInteger: the allowed values; nil means any
	Summary string
	// Declared reports that the scenario has a param line for it.
	Declared bool
}

// Range is an inclusive range of integers.
type Range struct{ From, To int64 }

func (r *Range) check(value string) error {
	n, err := parseInteger(value)
	if err == nil && r != nil && (n < r.From || n > r.To) {
		err = fmt.Errorf("number %d is out of range: %v", n, r)
	}
	return err
}

// String returns "FROM to TO".
func (r *Range) String() string { return fmt.Sprintf("%d to %d", r.From, r.To) }

// Params returns the parameters that every scenario has, declared or not.
func Params() []Param {
	params := make([]Param, len(testbed.Params))
	for i, row := range testbed.Params {
		p := Param{
			Name: row.Name, Default: row.Default, Summary: row.Summary,
			Type: Type(row.Type), Choices: slices.Clone(row.Choices), Least: row.Least,
		}
		switch {
		case p.Name == "kind":
			p.Choices = kindNames()
		case p.Name == "store":
			p.Choices = append([]string{testbed.AnyStore}, storeNames()...)
		case p.Type == TypeInteger:
			p.Range = &Range{row.From, row.To}
		}
		params[i] = p
	}
	return params
}

// Check returns an error unless the parameter accepts value.
func (p Param) Check(value string) error {
	if p.Name == "store" {
		value = storeNamed(value)
	}
	if p.Name == "kind" {
		value = cmp.Or(Successor(value), value)
	}
	if p.Type == TypeChoice && !slices.Contains(p.Choices, value) {
		if p.Name == "kind" {
			return unknownKind(value)
		}
		return errors.New(unknown("value of "+p.Name, value, p.Choices))
	}
	err := p.Type.check(value)
	switch {
	case err != nil:
	case p.Type == TypeDuration:
		err = checkAtLeast(value, p.Least)
	case p.Type == TypeInteger:
		err = p.Range.check(value)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", p.Name, err)
	}
	return nil
}

// Parameters returns the language's parameters, with the scenario's values as
// defaults, followed by the scenario's own.
func (s *Scenario) Parameters() []Param {
	all, defaults := Params(), s.defaults()
	for _, set := range s.Params {
		if i := slices.IndexFunc(all, isNamed(set.Name.Text)); i >= 0 {
			all[i].Declared = true
		} else if t, err := typeOf(set.Value.Text); err == nil { // Parse rejects the others
			all = append(all, Param{Name: set.Name.Text, Type: t, Declared: true})
		}
	}
	for i, p := range all {
		all[i].Default, all[i].Least = defaults[p.Name], max(p.Least, s.least[p.Name])
	}
	return all
}

// defaults returns the value of every parameter where no variant sets it.
func (s *Scenario) defaults() map[string]string {
	out := make(map[string]string, len(testbed.Params)+len(s.Params))
	for _, row := range testbed.Params {
		out[row.Name] = row.Default
	}
	if len(s.Stores) > 0 {
		out["kind"] = cmp.Or(defaultKind(s.spelling(s.Stores[0])), out["kind"])
	}
	for _, set := range s.Params {
		if _, known := out[set.Name.Text]; !known {
			if _, err := typeOf(set.Value.Text); err != nil {
				continue // Parse rejects this
			}
		}
		out[set.Name.Text] = set.Value.Text
	}
	return out
}

// CheckSetting returns an error unless the language or the scenario has the parameter, and the
// parameter accepts value.
func (s *Scenario) CheckSetting(name, value string) error {
	params := s.Parameters()
	i := slices.IndexFunc(params, isNamed(name))
	if i < 0 {
		return errors.New(unknown("parameter", name, paramNames(params)))
	}
	return params[i].Check(value)
}

// Declares reports whether the scenario has a param line for a parameter.
func (s *Scenario) Declares(param string) bool { return slices.ContainsFunc(s.Params, sets(param)) }

// RefersTo reports whether the file that s was parsed from contains $param.
func (s *Scenario) RefersTo(param string) bool {
	_, ok := s.least[param]
	return ok
}

// minUntil is the length of the shortest run.
const minUntil = time.Millisecond

// checkAtLeast returns an error if s is not a duration or is shorter than least.
func checkAtLeast(s string, least time.Duration) error {
	if d, err := ParseDuration(s); err != nil || d >= least {
		return err
	}
	return fmt.Errorf("duration %q is too short: at least %v", s, least)
}

// checkMinimum checks the duration just read for the named option or directive. A
// parameter's value is checked where it is set.
func (c *cursor) checkMinimum(name string, least time.Duration, v Value) {
	if c.failed {
		return
	}
	if _, ok := isRef(v.Text); ok {
		c.p.refs[len(c.p.refs)-1].least = least
		return
	}
	if err := checkAtLeast(v.Text, least); err != nil {
		c.fail(v.Pos, "%s: %v", name, err)
	}
}

// limits derives each parameter's minimum from the references to it.
func (p *parser) limits() {
	p.scn.least = map[string]time.Duration{}
	for _, r := range p.refs {
		p.scn.least[r.name] = max(p.scn.least[r.name], r.least)
	}
}
