package scene

import (
	"math"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Path is a message that the network holds up or loses, or a primary's copy that fails.
type Path struct {
	Step    int         `json:"step"`    // of its departure
	Arrives int         `json:"arrives"` // the step at which it arrives or is lost; it may equal Step
	From    int         `json:"from"`    // a lane
	To      int         `json:"to"`
	Lost    bool        `json:"lost,omitempty"`
	Copy    bool        `json:"copy,omitempty"`   // it is lost, and a [Ghost] goes on from there
	Labels  []i18n.Text `json:"labels,omitempty"` // longest first; of a lane's lost messages only the first has any
}

// delayFactor is how many times longer than the fastest message a slow one takes at least.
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

// addPaths finds the slow and the lost messages.
func (b *builder) addPaths() {
	lostBefore := map[int]bool{} // by lane
	for i, s := range b.Steps {
		if s.Flight <= 0 || s.Lane == b.crowd || s.Peer == b.crowd {
			continue
		}
		p := Path{Step: i, Arrives: i + s.Flight, From: s.Lane, To: s.Peer}
		e, arrival := b.timeline.Trace.Event(s.Event), b.timeline.Trace.Event(b.Steps[p.Arrives].Event)
		switch p.Lost = arrival.Kind == trace.KindLost; {
		case p.Lost && !lostBefore[p.From]:
			lostBefore[p.From] = true
			p.Labels = pathLabels(e, nil, i18n.New("lost", "丢失"))
		case p.Lost:
		case b.isSlow(e, arrival):
			p.Labels = pathLabels(e, arrival.Write, clipf("%s late", "晚到 %s", Rounded(millis(arrival.At-e.At-b.latency))))
			b.addDelay(p)
		default:
			continue
		}
		b.Paths = append(b.Paths, p)
	}
}

// isSlow reports whether the network holds a message up. It is not to blame for one that waits for
// a paused receiver, or inside a store as WAIT does.
func (b *builder) isSlow(e, arrival *trace.Event) bool {
	if arrival.At-e.At <= delayFactor*b.latency || e.Kind == trace.KindSend && strings.HasPrefix(e.Text, "WAIT") {
		return false
	}
	justBefore := b.StepUpTo(b.timeline.Trace.StepBefore(arrival.At - 1))
	return b.Lanes[b.laneOf(e.Peer)].State.At(justBefore) == ""
}

func (b *builder) addDelay(p Path) {
	if lane := &b.Lanes[p.From]; lane.Verb.At(p.Step).En == "write" { // the path shows when it wrote
		if j := slicex.LastIndex(lane.Doing, func(c timeline.Change[i18n.Text]) bool { return c.Step <= p.Step }); j >= 0 {
			lane.Doing[j].Value = i18n.Text{}
		}
	}
}

// pathLabels names the message that leaves with e, and its fate. w is the write that it carries, or nil.
func pathLabels(e *trace.Event, w *trace.Write, fate i18n.Text) []i18n.Text {
	var names []i18n.Text
	switch {
	case e.Kind == trace.KindExec:
		names = []i18n.Text{clipf("reply to %s", "%s 的应答", commandName(e)), i18n.New("reply", "应答")}
	case w != nil && carriesToken(e, w):
		names = []i18n.Text{clipf("%s's write, token %d", "%s 的写入，令牌 %d", e.Actor, w.Token), clipf("token %d", "令牌 %d", w.Token)}
	case w != nil:
		names = []i18n.Text{clipf("%s's write", "%s 的写入", e.Actor), i18n.New("write", "写入")}
	case e.Sent().Name != "":
		names = []i18n.Text{commandName(e)}
	}
	return append(slicex.Map(names, func(name i18n.Text) i18n.Text { return clipf("%s: %s", "%s：%s", name, fate) }), fate)
}
