package runner

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/sim/internal/stage"
	"github.com/lockstep-sim/lockstep/sim/kernel"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// scheduleFaults schedules the faults that strike at a time. A fault that its
// target cannot suffer is an error of the scenario.
func (x *execution) scheduleFaults() error {
	var errs script.Errors
	for _, f := range x.faults {
		if f.Place != nil {
			continue
		}
		if why := x.schedule(f); why != "" {
			errs = append(errs, script.Error{File: f.file, Pos: f.Kind.Pos, Msg: why})
		}
	}
	if len(errs) > 0 {
		return errs
	}
	return nil
}

// schedule arranges for f to strike at its time. It returns the reason if that is
// impossible.
func (x *execution) schedule(f *fault) string {
	if len(f.Sides[0]) > 0 {
		x.announcePartition(f)
		return ""
	}
	if f.Kind.Text == "drift" && x.rate(f) > maxRate {
		return fmt.Sprintf("a clock cannot gain %v every %v: at most as much again", x.optional(f.By), x.optional(f.Every))
	}
	name := f.Target.Text
	if n := x.stage.Node(name); n != nil {
		return x.scheduleNode(f, n)
	}
	return x.scheduleClient(f, name)
}

// at calls do at the time of f.
func (x *execution) at(f *fault, do func()) { x.strike(f, f.At, do) }

func (x *execution) scheduleClient(f *fault, name string) string {
	proc := x.stage.Client(name).Proc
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
			return fmt.Sprintf("%s cannot suffer the fault %q: %s", name, f.Kind.Text, x.insteadOfExpire(f))
		}
		x.at(f, func() { x.net.AtServer(x.nodes[0], func() { expire(keepers, name) }) })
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
			x.rec.Add(trace.Event{Actor: name, Kind: trace.KindFault, Fact: trace.ClockJump(x.by(f))})
		})
	}
	return ""
}

// sessionKeepers returns the nodes that keep sessions.
func (x *execution) sessionKeepers() []sessionKeeper {
	var out []sessionKeeper
	for _, name := range x.nodes {
		if s, ok := x.stage.Node(name).(sessionKeeper); ok {
			out = append(out, s)
		}
	}
	return out
}

// insteadOfExpire names the fault that takes a lock away where no session can expire.
func (x *execution) insteadOfExpire(f *fault) string {
	kind, at := x.params["kind"], f.At.Text
	if x.store == "" {
		return fmt.Sprintf("a lock of kind=%s has no session", kind)
	}
	if _, ok := x.stage.Node(x.nodes[0]).(remover); ok {
		return fmt.Sprintf(`a lock of kind=%s has no session; "remove %s from %s at %s" takes it away`, kind, x.sc.Lock(), x.nodes[0], at)
	}
	return fmt.Sprintf(`a lock of kind=%s lasts as long as its connection; "disconnect %s at %s" ends that`, kind, f.Target.Text, at)
}

// expire ends the session of a client at the first node that has one.
func expire(keepers []sessionKeeper, client string) {
	for _, s := range keepers {
		if s.ExpireSession(client) {
			return
		}
	}
}

// by returns the size of a clock jump, negative if backwards.
func (x *execution) by(f *fault) time.Duration {
	if f.Kind.Text == "set-back" {
		return -x.optional(f.By)
	}
	return x.optional(f.By)
}

// maxRate is the most that a clock may gain per second, in seconds. A much faster
// clock would have timers due at nearly every nanosecond.
const maxRate = 1

// rate returns the seconds that a clock gains per second. A gain in no time is +Inf.
func (x *execution) rate(f *fault) float64 {
	by, every := x.optional(f.By), x.optional(f.Every)
	if by == 0 {
		return 0
	}
	return float64(by) / float64(every)
}

// nodeFaults holds the faults of nodes by kind. Each returns its effect, or nil if the
// node cannot suffer it.
var nodeFaults = map[string]func(x *execution, f *fault, n stage.Node) func(){
	"offset":   onNode(func(x *execution, f *fault, n clocked) { n.SetOffset(x.optional(f.By)) }),
	"jump":     onNode(func(x *execution, f *fault, n clocked) { n.Jump(x.by(f)) }),
	"set-back": onNode(func(x *execution, f *fault, n clocked) { n.Jump(x.by(f)) }),
	"drift":    onNode(func(x *execution, f *fault, n drifting) { n.SetDrift(x.rate(f)) }),
	"pause":    (*execution).pause,
	"kill":     onNode(func(_ *execution, _ *fault, n killable) { n.Kill() }),
	"restart":  onNode((*execution).restart),
	"vanish":   onNode(func(_ *execution, _ *fault, n vanishing) { n.Vanish() }),
	"remove":   onNode(func(x *execution, f *fault, n remover) { n.Remove(x.stage.Stored(f.Key.Text)) }),
	"flush":    onNode(func(_ *execution, _ *fault, n flusher) { n.Flush() }),
	"save":     onNode(func(_ *execution, _ *fault, n saver) { n.Save() }),
}

// onNode defines a fault for the nodes that implement T.
func onNode[T any](do func(*execution, *fault, T)) func(*execution, *fault, stage.Node) func() {
	return func(x *execution, f *fault, n stage.Node) func() {
		able, ok := n.(T)
		if !ok {
			return nil
		}
		return func() { do(x, f, able) }
	}
}

func (x *execution) scheduleNode(f *fault, n stage.Node) string {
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
		x.at(f, func() { x.strikeNode(f.Kind.Text, n.Name(), do) })
	}
	return ""
}

// Faults differ in what they do to a node that is dead or paused.
var (
	whileDown   = []string{"restart", "vanish", "jump", "set-back"} // also affect a dead node
	endsPause   = []string{"kill", "restart", "vanish"}
	awaitsPause = []string{"flush", "remove", "save"} // commands, which the server has to execute
)

// strikeNode applies a fault of some kind according to the node's state.
func (x *execution) strikeNode(kind, node string, do func()) {
	ifAlive := func() {
		if !x.rec.World().Gone(node) || slices.Contains(whileDown, kind) {
			do()
		}
	}
	if proc := x.stage.Pausable(node); proc != nil && slices.Contains(endsPause, kind) {
		proc.EndPause()
	}
	if slices.Contains(awaitsPause, kind) {
		x.net.AtServer(node, ifAlive)
	} else {
		ifAlive()
	}
}

// pause returns the effect of pausing a node, or nil if it cannot be paused.
func (x *execution) pause(f *fault, n stage.Node) func() {
	proc := x.stage.Pausable(n.Name())
	if proc == nil {
		return nil
	}
	return func() { x.net.PauseServer(proc, x.optional(f.For)) }
}

// suffers lists the faults that a node can suffer. All can be cut off.
func (x *execution) suffers(n stage.Node) []string {
	out := []string{"block", "partition"}
	for kind, prepare := range nodeFaults {
		if prepare(x, nil, n) != nil {
			out = append(out, kind)
		}
	}
	slices.Sort(out)
	return out
}

// restart starts a node again. A failure ends the run.
func (x *execution) restart(f *fault, k killable) {
	if err := k.Restart(f.State); err != nil {
		x.k.Fail(script.Errors{{File: f.file, Pos: f.Kind.Pos, Msg: err.Error()}})
	}
}

func (x *execution) announcePartition(f *fault) {
	side := func(i int) trace.Fact {
		var names []string
		for _, w := range f.Sides[i] {
			names = append(names, w.Text)
		}
		return trace.List(names)
	}
	from, until := trace.NewFact("partition", side(1)), trace.NewFact("heal", side(1))
	if f.Kind.Text == "block" {
		from = trace.NewFact("block", side(1))
	}
	actor := f.Sides[0][0].Text
	if len(f.Sides[0]) > 1 {
		actor, from, until = "", trace.NewFact("group-partition", side(0), side(1)), trace.NewFact("group-heal", side(0), side(1))
	}
	x.strike(f, f.From, func() {
		x.rec.Add(trace.Event{Actor: actor, Kind: trace.KindFault, Fact: from})
	})
	x.k.At(kernel.Time(x.optional(f.Until)), func() {
		x.rec.Add(trace.Event{Actor: actor, Kind: trace.KindFault, Fact: until})
	})
}
