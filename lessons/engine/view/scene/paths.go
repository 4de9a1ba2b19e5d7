package scene

import (
	"math"
	"slices"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/sentence"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline"
	"github.com/lockstep-sim/lockstep/sim/inspect"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Path is a message that the network holds up or loses, or a primary's copy that fails.
type Path struct {
	Step    int  `json:"step"`    // of its departure
	Arrives int  `json:"arrives"` // the step at which it arrives or is lost; it may equal Step
	From    int  `json:"from"`    // a lane
	To      int  `json:"to"`
	Lost    bool `json:"lost,omitempty"`
	Copy    bool `json:"copy,omitempty"` // it is lost, and a [Ghost] goes on from there
	Renewal bool `json:"-"`              // it is a lost renewal that no earlier fault explains
	// Label names a lane's first lost message, and each Renewal that fails differently from the one before.
	Label sentence.Phrase `json:"-"`
}

// delayFactor is how many times longer than the fastest message a slow one takes at least.
const delayFactor = 3

// fastestMessage returns the shortest travel time of a run, in nanoseconds.
func fastestMessage(tl *timeline.Timeline) int64 {
	fastest := int64(math.MaxInt64 / delayFactor)
	for step := 1; step <= tl.Len(); step++ {
		left := int(tl.Hop(step).Left)
		if left > 0 && tl.Trace.Event(left).Kind != tl.Trace.Event(step).Kind { // a duplicate's second execution is no journey
			fastest = min(fastest, tl.UnderWay(step))
		}
	}
	return fastest
}

// pathsOf returns the slow messages, the lost ones and the lost copies.
func pathsOf(x *index, flights []int) []Path {
	paths := append(messagePaths(x, flights), copyPaths(x)...)
	slices.SortStableFunc(paths, func(a, b Path) int { return a.Step - b.Step })
	return paths
}

func messagePaths(x *index, flights []int) (paths []Path) {
	latency := fastestMessage(x.tl)
	lostBefore := map[int]bool{}    // by lane
	lastFailure := map[int]string{} // of a renewal, by lane
	firstFault := slices.IndexFunc(x.events, func(e *trace.Event) bool { return e.Kind == trace.KindFault })
	for step, e := range x.events {
		if flights[step] <= 0 || x.inCrowd(e.Actor) || x.inCrowd(e.Peer) {
			continue
		}
		p := Path{Step: step, Arrives: step + flights[step], From: x.laneOf(e.Actor), To: x.laneOf(e.Peer)}
		arrival := x.events[p.Arrives]
		took := arrival.At - e.At
		p.Lost = arrival.Kind == trace.KindLost
		afterFault := 0 <= firstFault && firstFault < p.Arrives
		p.Renewal = p.Lost && !afterFault && e.Kind == trace.KindSend && e.Request().Purpose == trace.PurposeRenew
		switch {
		case p.Renewal:
			failure := renewalFailure(arrival)
			if failure != lastFailure[p.From] {
				p.Label = label(failure, commandName(e))
			}
			lastFailure[p.From] = failure
		case p.Lost && !lostBefore[p.From]:
			lostBefore[p.From] = true
			p.Label = lossLabel(e)
		case p.Lost:
		case arrival.Kind == e.Kind: // a duplicate's second execution is no journey
			continue
		case took > delayFactor*latency && !waitsAtReceiver(x.tl, e, arrival):
			p.Label = delayLabel(e, arrival.Write, Rounded(millis(took-latency)))
		default:
			continue
		}
		paths = append(paths, p)
	}
	return paths
}

// copyPaths returns the way of each lost copy up to its ghost.
func copyPaths(x *index) (paths []Path) {
	for step, e := range x.events {
		if g, ok := ghostOf(x, step); ok && e.Missed[0].Command == nil {
			paths = append(paths, Path{
				Step: step, Arrives: g.Step, From: g.From, To: g.To[0],
				Lost: true, Copy: true, Label: copyLabel(e.Holdings[0]),
			})
		}
	}
	return paths
}

// waitsAtReceiver reports whether a message waits for a paused receiver, or inside a store as WAIT
// does. The network is not to blame for either.
func waitsAtReceiver(tl *timeline.Timeline, e, arrival *trace.Event) bool {
	if e.Kind == trace.KindSend && arrival.Hold == nil && e.Request().HeldFor != "" {
		return true
	}
	if tl.Header.Family == trace.FamilyEtcd && arrival.Request().Purpose == trace.PurposeRenew {
		// etcd answers the keep-alive of an overdue lease only after it has removed the lease.
		for before := range inspect.Between(tl.Trace, tl.Trace.StepAt(arrival.At), arrival.Step) {
			if end := firstEnd(before); end.Cause == trace.CauseExpired && end.Owner == e.Actor {
				return true
			}
		}
	}
	receiver, _ := tl.Actor(e.Peer)
	return halted(tl.State(tl.Trace.StepBefore(arrival.At-1), receiver).Process) != ""
}

// lossLabel names the lost message that leaves with e.
func lossLabel(e *trace.Event) sentence.Phrase {
	if e.Kind == trace.KindExec {
		return label("reply-lost", commandName(e))
	}
	return label("lost", commandName(e))
}

// renewalFailure returns the id of a lost renewal's label. It says what the client sees, because "lost" would
// read as if the lock were.
func renewalFailure(loss *trace.Event) string {
	if loss.Reset {
		return "gets-error"
	}
	return "gets-no-answer"
}

// delayLabel names the slow message that leaves with e. w is the write that it carries, or nil.
func delayLabel(e *trace.Event, w *trace.Write, delay string) sentence.Phrase {
	switch {
	case e.Kind == trace.KindExec:
		return label("reply-late", commandName(e), delay)
	case w != nil && e.Request().Token > 0:
		return label("token-late", e.Actor, delay, w.Token)
	case w != nil:
		return label("write-late", e.Actor, delay)
	}
	return label("late", commandName(e), delay)
}

func copyLabel(h trace.Holding) sentence.Phrase {
	if len(h.Owners) == 0 {
		return label("copy-of-release")
	}
	return label("copy-of-key", who(h.Owners))
}
