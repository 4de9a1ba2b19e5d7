package runner

import (
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/internal/testbed"
	"github.com/lockstep-sim/lockstep/sim/ownlock"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
)

// testbedSetup returns the plan as the testbed takes it, with all parameters resolved.
func (p *plan) testbedSetup() testbed.Setup {
	s := testbed.Setup{
		Store:  p.store,
		Stores: texts(p.sc.Stores),
		Nodes:  p.nodes,
		Params: p.params,
		Own:    p.own,
		Locks:  p.sc.LocksOf(p.members),

		LockChoosesDelay: p.sc.LockChoosesDelay(p.variant, p.params["kind"]),
	}
	for _, r := range p.sc.Resources {
		s.Resources = append(s.Resources, testbed.Resource{Name: r.Name.Text, Initial: p.integer(r.Initial)})
	}
	var steps []testbed.Step
	for _, m := range p.members {
		if m.Index == 0 || p.sc.HasMemberKeys(m.Client) { // otherwise a group shares its steps
			steps = slicex.Map(p.sc.StepsOf(m), p.resolve)
		}
		s.Roles = append(s.Roles, testbed.Role{
			Name: m.Name, Start: time.Duration(m.Index) * p.optional(m.Every), Steps: steps,
		})
	}
	return s
}

// resolve replaces the parameters in a step by their values.
func (p *plan) resolve(s script.Step) testbed.Step {
	out := testbed.Step{
		Verb: testbed.FindVerb(s.Verb.Text), Options: map[string]string{}, After: p.optional(s.After),
		Flags: texts(s.Flags), Label: s.Label, Into: texts(s.Into), Line: s.Verb.Pos.Line, Col: s.Verb.Pos.Col,
	}
	if s.At != nil {
		out.At = new(p.duration(*s.At))
	}
	if c := s.If; c != nil {
		out.If = &testbed.Condition{Variable: c.Variable.Text, Op: c.Op, Value: p.text(c.Value), BeforeDelay: c.BeforeDelay}
	}
	if s.IsSQL() { // the testbed words it when its variables are known
		out.SQL = p.statement(script.Word(s.Args[0]))
		out.Args = []string{simsql.OneLine(out.SQL.Text)}
		return out
	}
	shown := script.Step{Verb: s.Verb, Flags: s.Flags, Label: s.Label}
	for _, a := range s.Args {
		a.Text = p.text(a)
		shown.Args, out.Args = append(shown.Args, a), append(out.Args, a.Text)
	}
	for i, o := range s.Opts {
		o.Value.Text = p.text(o.Value)
		shown.Opts = append(shown.Opts, o)
		if out.Verb.Assign && i == 0 {
			out.Args = []string{o.Name.Text, o.Value.Text}
		} else {
			out.Options[o.Name.Text] = o.Value.Text
		}
	}
	out.Text = shown.String()
	return out
}

// chooseOwn sets p.own for a variant with kind=own, or reports why the settings' lock does not fit.
func (p *plan) chooseOwn() error {
	if p.params["kind"] != ownlock.Kind {
		return nil
	}
	file := script.Printable(p.sc.File)
	own := ownlock.Of(p.settings.Lock)
	if own == nil {
		return &UsageError{file + `: kind=own needs its lock: name its driver with "lockstep run FILE -- COMMAND", run the test that saved this file, or play the .json file beside it`}
	}
	if err := own.Check(); err != nil {
		return &UsageError{err.Error()}
	}
	if own.Store != p.store {
		return &UsageError{fmt.Sprintf("%s runs on %s, but the lock lives in %s", file, p.store, own.Store)}
	}
	if l := own.Library; l != nil && l.MaxClients > 0 && len(p.members) > l.MaxClients {
		return &UsageError{fmt.Sprintf("%s has %d clients, but a driver can serve at most %d: each is a process", file, len(p.members), l.MaxClients)}
	}
	p.own = own
	return nil
}
