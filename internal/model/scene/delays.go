package scene

import (
	"math"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Delay is a message that the network holds up.
type Delay struct {
	Step    int         `json:"step"`    // of its departure
	Arrives int         `json:"arrives"` // a step
	From    int         `json:"from"`    // a lane
	To      int         `json:"to"`
	Labels  []i18n.Text `json:"labels"` // longest first
}

// delayFactor is how many times longer than the fastest message a delayed one takes at least.
const delayFactor = 3

// fastestMessage returns the shortest travel time of a run, in nanoseconds.
func fastestMessage(tl *timeline.Timeline) int64 {
	fastest := int64(math.MaxInt64 / delayFactor)
	for step := 1; step <= tl.Len(); step++ {
		if tl.Leg(step).Left > 0 {
			fastest = min(fastest, tl.UnderWay(step))
		}
	}
	return fastest
}

// addDelays finds the slow messages. It skips those that wait for a paused receiver or inside
// a store, as WAIT does, because the network is not to blame for them.
func (b *builder) addDelays() {
	for i, s := range b.Steps {
		if s.Flight <= 0 || s.Lane == b.crowd || s.Peer == b.crowd || s.Kind == trace.KindSend && strings.HasPrefix(s.Text.En, "WAIT") {
			continue
		}
		arrival, e := b.Steps[i+s.Flight], b.timeline.Trace.Event(s.Event)
		if arrival.Kind == trace.KindLost || b.timeline.At(arrival.Event)-e.At <= delayFactor*b.latency ||
			b.Lanes[s.Peer].State.At(b.StepUpTo(b.timeline.Trace.StepBefore(b.timeline.At(arrival.Event)-1))) != "" {
			continue
		}
		labels := delayLabels(e, b.timeline.Trace.Event(arrival.Event).Write)
		b.Delays = append(b.Delays, Delay{i, i + s.Flight, s.Lane, s.Peer, labels})
		at := len(upTo(b.Incidents, i, func(in Incident) int { return in.Step }))
		b.Incidents = slices.Insert(b.Incidents, at, Incident{i, s.Lane, IncidentDelay, ToneFault, labels, s.Peer})
		if lane := &b.Lanes[s.Lane]; lane.Verb.At(i).En == "write" { // the arrow shows when it wrote
			if j := slicex.LastIndex(lane.Doing, func(c timeline.Change[i18n.Text]) bool { return c.Step <= i }); j >= 0 {
				lane.Doing[j].Value = i18n.Text{}
			}
		}
	}
}

// delayLabels names the message that leaves with e. w is the write that it carries, or nil.
func delayLabels(e *trace.Event, w *trace.Write) []i18n.Text {
	name, delayed := e.Sent().Name, i18n.New("delayed", "延迟")
	switch {
	case e.Kind == trace.KindExec:
		return []i18n.Text{clipf("reply to %s: delayed", "%s 的应答：延迟", name), i18n.New("reply delayed", "应答延迟"), delayed}
	case w != nil && w.Token > 0:
		return []i18n.Text{
			clipf("%s's write, token %d: delayed", "%s 的写入，令牌 %d：延迟", e.Actor, w.Token),
			clipf("token %d: delayed", "令牌 %d：延迟", w.Token), delayed,
		}
	case w != nil:
		return []i18n.Text{clipf("%s's write: delayed", "%s 的写入：延迟", e.Actor), delayed}
	case e.Kind == trace.KindSend:
		return []i18n.Text{clipf("%s's %s: delayed", "%s 的 %s：延迟", e.Actor, name), delayed}
	}
	return []i18n.Text{delayed}
}
