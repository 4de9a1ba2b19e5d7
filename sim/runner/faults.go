package runner

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/sim/kernel"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// scheduleFaults schedules the faults that strike at a time. A fault that its
// target cannot suffer is an error of the scenario.
func (x *execution) scheduleFaults() error {
	var errs script.Errors
	for i := range x.sc.Faults {
		f := &x.sc.Faults[i]
		if !x.applies(f.When) || f.Place != nil {
			continue
		}
		if why := x.schedule(f); why != "" {
			errs = append(errs, script.Error{File: x.sc.File, Pos: f.Kind.Pos, Msg: why})
		}
	}
	if len(errs) > 0 {
		return errs
	}
	return nil
}

// schedule lets f happen at its time. It says why where that is not possible.
func (x *execution) schedule(f *script.Fault) string {
	if len(f.Sides[0]) > 0 {
		x.announcePartition(f)
		return ""
	}
	if f.Kind.Text == "drift" && x.rate(f) > maxRate {
		return fmt.Sprintf("a clock cannot gain %v every %v: at most as much again", x.optional(f.By), x.optional(f.Every))
	}
	name := f.Target.Text
	if n := x.backend.node(name); n != nil {
		return x.scheduleNode(f, n)
	}
	return x.scheduleClient(f, name)
}

// at lets do happen at the time of f.
func (x *execution) at(f *script.Fault, do func()) { x.strike(f.At, do) }

func (x *execution) scheduleClient(f *script.Fault, name string) string {
	proc := x.client(f.Target).proc
	switch f.Kind.Text {
	case "crash":
		x.at(f, func() { x.net.CrashProcess(proc) })
	case "vanish":
		x.at(f, func() { x.net.LoseHost(proc) })
	case "pause":
		x.at(f, func() { x.net.PauseProcess(proc, x.optional(f.For)) })
	case "disconnect":
		x.at(f, func() { x.net.Disconnect(name) })
	case "expire":
		keepers := x.sessionKeepers()
		if len(keepers) == 0 {
			return fmt.Sprintf("%s cannot suffer the fault %q: variant %s has no store that keeps sessions",
				name, f.Kind.Text, x.variant.Name.Text)
		}
		x.at(f, func() { expire(keepers, name) })
	case "offset":
		proc.SetOffset(x.optional(f.By))
	case "drift":
		proc.SetDrift(x.rate(f))
	case "jump", "set-back":
		// A client only sees its wall clock jump: Go measures durations and
		// deadlines on the monotonic clock, which does not.
		x.at(f, func() {
			if proc.Dead() {
				return
			}
			proc.JumpWall(x.by(f))
			x.rec.Add(trace.Event{Actor: name, Kind: trace.KindFault, Text: "its clock jumps by " + trace.Instant(int64(x.by(f)))})
		})
	}
	return ""
}

// sessionKeepers are the nodes at which clients have sessions.
func (x *execution) sessionKeepers() []sessionKeeper {
	var out []sessionKeeper
	for _, name := range x.nodes {
		if s, ok := x.backend.node(name).(sessionKeeper); ok {
			out = append(out, s)
		}
	}
	return out
}

// expire ends the session of a client at the first node that has one.
func expire(keepers []sessionKeeper, client string) {
	for _, s := range keepers {
		if s.ExpireSession(client) {
			return
		}
	}
}

// by is how far a clock jumps; back is negative.
func (x *execution) by(f *script.Fault) time.Duration {
	if f.Kind.Text == "set-back" {
		return -x.optional(f.By)
	}
	return x.optional(f.By)
}

// maxRate is how many seconds a clock can gain in one: it then runs at double
// speed. A clock that is much faster has timers due at nearly every nanosecond.
const maxRate = 1

// rate is how many seconds a clock gains in one. In no time it gains nothing, or
// more than it can.
func (x *execution) rate(f *script.Fault) float64 {
	by, every := x.optional(f.By), x.optional(f.Every)
	if by == 0 {
		return 0
	}
	return float64(by) / float64(every)
}

// nodeFaults are what can happen to a node, by the kind of fault. Each gives nil
// for a node that cannot suffer it.
var nodeFaults = map[string]func(x *execution, f *script.Fault, n node) func(){
	"offset":   onNode(func(x *execution, f *script.Fault, n clocked) { n.SetOffset(x.optional(f.By)) }),
	"jump":     onNode(func(x *execution, f *script.Fault, n clocked) { n.Jump(x.by(f)) }),
	"set-back": onNode(func(x *execution, f *script.Fault, n clocked) { n.Jump(x.by(f)) }),
	"drift":    onNode(func(x *execution, f *script.Fault, n drifting) { n.SetDrift(x.rate(f)) }),
	"kill":     onNode(func(_ *execution, _ *script.Fault, n killable) { n.Kill() }),
	"restart":  onNode((*execution).restart),
	"vanish":   onNode(func(_ *execution, _ *script.Fault, n vanishing) { n.Vanish() }),
	"remove":   onNode(func(_ *execution, f *script.Fault, n remover) { n.Remove(f.Key.Text) }),
	"flush":    onNode(func(_ *execution, _ *script.Fault, n flusher) { n.Flush() }),
	"save":     onNode(func(_ *execution, _ *script.Fault, n saver) { n.Save() }),
}

// onNode is a fault of the nodes that are a T.
func onNode[T any](do func(*execution, *script.Fault, T)) func(*execution, *script.Fault, node) func() {
	return func(x *execution, f *script.Fault, n node) func() {
		able, ok := n.(T)
		if !ok {
			return nil
		}
		return func() { do(x, f, able) }
	}
}

func (x *execution) scheduleNode(f *script.Fault, n node) string {
	if k, ok := n.(killable); ok && f.Kind.Text == "restart" {
		if err := k.StartsFrom(f.State); err != nil {
			return err.Error()
		}
	}
	do := nodeFaults[f.Kind.Text](x, f, n)
	switch {
	case do == nil:
		return fmt.Sprintf("%s cannot suffer the fault %q, only: %s", n.Name(), f.Kind.Text, strings.Join(x.suffers(n), ", "))
	case f.At == nil: // from the beginning
		do()
	default:
		x.at(f, func() {
			if !x.rec.World().Gone(n.Name()) || slices.Contains(whileDown, f.Kind.Text) {
				do()
			}
		})
	}
	return ""
}

// whileDown are the faults that also affect a node whose process is dead.
var whileDown = []string{"restart", "vanish", "jump", "set-back"}

// suffers lists the faults that a node can suffer. All can be cut off.
func (x *execution) suffers(n node) []string {
	out := []string{"block", "partition"}
	for kind, fault := range nodeFaults {
		if fault(x, nil, n) != nil {
			out = append(out, kind)
		}
	}
	slices.Sort(out)
	return out
}

// restart starts a node again; one that cannot ends the run.
func (x *execution) restart(f *script.Fault, k killable) {
	if err := k.Restart(f.State); err != nil {
		x.k.Fail(script.Errors{{File: x.sc.File, Pos: f.Kind.Pos, Msg: err.Error()}})
	}
}

func (x *execution) announcePartition(f *script.Fault) {
	side := func(i int) string {
		var names []string
		for _, w := range f.Sides[i] {
			names = append(names, w.Text)
		}
		return strings.Join(names, ", ")
	}
	from, until := "is cut off from ", "reaches "
	if f.Kind.Text == "block" {
		from = "no longer reaches "
	}
	actor := f.Sides[0][0].Text
	if len(f.Sides[0]) > 1 {
		actor, from, until = "", side(0)+": cut off from ", side(0)+": reach "
	}
	x.strike(f.From, func() {
		x.rec.Add(trace.Event{Actor: actor, Kind: trace.KindFault, Text: from + side(1)})
	})
	x.k.At(kernel.Time(x.optional(f.Until)), func() {
		x.rec.Add(trace.Event{Actor: actor, Kind: trace.KindFault, Text: until + side(1) + " again"})
	})
}
