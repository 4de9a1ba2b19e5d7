package runner

import (
	"time"

	"github.com/lockstep-sim/lockstep/sim/internal/stage"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// describe returns the plan as the stage takes it, with all parameters resolved.
func (p *plan) describe() stage.Setup {
	s := stage.Setup{Store: p.store, Nodes: p.nodes, Params: p.params, Own: p.own, Locks: p.sc.LocksOf(p.members)}
	for _, w := range p.sc.Stores {
		s.Stores = append(s.Stores, w.Text)
	}
	for _, r := range p.sc.Resources {
		s.Resources = append(s.Resources, stage.Resource{Name: r.Name.Text, Initial: p.integer(r.Initial)})
	}
	var steps []stage.Step
	for _, m := range p.members {
		if m.Index == 0 || p.sc.HasMemberKeys(m.Client) { // otherwise a group shares its steps
			steps = nil
			for _, st := range p.sc.StepsOf(m) {
				steps = append(steps, p.resolve(st))
			}
		}
		s.Roles = append(s.Roles, stage.Role{Name: m.Name, Start: time.Duration(m.Index) * p.optional(m.Every), Steps: steps})
	}
	return s
}

// resolve replaces the parameters in a step by their values.
func (p *plan) resolve(s script.Step) stage.Step {
	out := stage.Step{
		Verb: stage.FindVerb(s.Verb.Text), Options: map[string]string{}, After: p.optional(s.After),
		Line: s.Verb.Pos.Line, Col: s.Verb.Pos.Col,
	}
	if s.At != nil {
		out.At = new(p.duration(*s.At))
	}
	shown := script.Step{Verb: s.Verb, Flags: s.Flags}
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
	for _, f := range s.Flags {
		out.Flags = append(out.Flags, f.Text)
	}
	out.Text = shown.String()
	return out
}
