package runner

import (
	"github.com/lockstep-sim/lockstep/sim/network"
)

// networkFaults returns the partitions, and a rule for each fault at a place. The
// execution schedules the timed faults.
func (p *plan) networkFaults() *network.Faults {
	var out network.Faults
	for _, f := range p.faults {
		switch {
		case f.Kind.Text == "partition" || f.Kind.Text == "block":
			out.Partitions = append(out.Partitions, p.partition(f))
		case f.Place != nil:
			f.rule = p.rule(f)
			out.Rules = append(out.Rules, f.rule)
		}
	}
	return &out
}

func (p *plan) partition(f *fault) network.Partition {
	out := network.Partition{From: p.optional(f.From), Until: p.optional(f.Until), OneWay: f.Kind.Text == "block"}
	for _, w := range f.Sides[0] {
		out.A = append(out.A, w.Text)
	}
	for _, w := range f.Sides[1] {
		out.B = append(out.B, w.Text)
	}
	return out
}

func (p *plan) rule(f *fault) *network.Rule {
	return &network.Rule{
		Actor: f.Target.Text, Command: p.command(f.Place.Command.Text), Nth: f.Place.Nth,
		Point: point(f), Do: p.action(f),
	}
}

// point returns where in an exchange the fault strikes.
func point(f *fault) network.Point {
	switch {
	case f.Dir == "reply":
		return network.OnReply
	case f.Dir == "request" || f.Kind.Text == "duplicate":
		return network.OnRequest
	case f.Place.Before:
		return network.BeforeSend
	}
	return network.AfterReceive
}

func (p *plan) action(f *fault) network.Action {
	switch f.Kind.Text {
	case "crash":
		return network.Crash{}
	case "pause":
		return network.Pause{For: p.optional(f.For)}
	case "drop":
		return network.Drop{}
	case "delay":
		return network.Delay{By: p.optional(f.By)}
	case "hold":
		return network.Hold{Until: p.optional(f.Until)}
	case "break":
		return network.Break{}
	case "duplicate":
		return network.Duplicate{}
	}
	panic("unchecked fault " + f.Kind.Text)
}
