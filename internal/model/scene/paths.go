package scene

import (
	"math"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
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
		left := int(tl.Leg(step).Left)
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
	lostBefore := map[int]bool{} // by lane
	for step, e := range x.events {
		if flights[step] <= 0 || x.inCrowd(e.Actor) || x.inCrowd(e.Peer) {
			continue
		}
		p := Path{Step: step, Arrives: step + flights[step], From: x.laneOf(e.Actor), To: x.laneOf(e.Peer)}
		arrival := x.events[p.Arrives]
		took := arrival.At - e.At
		switch p.Lost = arrival.Kind == trace.KindLost; {
		case p.Lost && !lostBefore[p.From]:
			lostBefore[p.From] = true
			p.Labels = pathLabels(e, nil, i18n.New("lost", "丢失"))
		case p.Lost:
		case took > delayFactor*latency && !waitsAtReceiver(x.tl, e, arrival):
			p.Labels = pathLabels(e, arrival.Write, clipf("%s late", "晚到 %s", Rounded(millis(took-latency))))
			if arrival.Kind == trace.KindExec && e.Request().Purpose == trace.PurposeWait { // its own sign names it
				p.Labels = p.Labels[len(p.Labels)-1:]
			}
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
				Lost: true, Copy: true, Labels: copyLabels(e.Holdings[0]),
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
	receiver, _ := tl.Actor(e.Peer)
	return halted(tl.State(tl.Trace.StepBefore(arrival.At-1), receiver).Process) != ""
}

// pathLabels names the message that leaves with e, and its fate. w is the write that it carries, or nil.
func pathLabels(e *trace.Event, w *trace.Write, fate i18n.Text) []i18n.Text {
	var names []i18n.Text
	switch {
	case e.Kind == trace.KindExec:
		names = []i18n.Text{clipf("reply to %s", "%s 的应答", commandName(e)), i18n.New("reply", "应答")}
	case w != nil && e.Request().Token > 0:
		names = []i18n.Text{clipf("%s's write, token %d", "%s 的写入，令牌 %d", e.Actor, w.Token), clipf("token %d", "令牌 %d", w.Token)}
	case w != nil:
		names = []i18n.Text{clipf("%s's write", "%s 的写入", e.Actor), i18n.New("write", "写入")}
	case e.Sent().Name != "":
		names = []i18n.Text{commandName(e)}
	}
	var labels []i18n.Text
	for _, name := range names {
		labels = append(labels, clipf("%s: %s", "%s：%s", name, fate))
	}
	return append(labels, fate)
}

func copyLabels(h trace.Holding) []i18n.Text {
	short := i18n.New("copy", "复制")
	if len(h.Owners) == 0 {
		return []i18n.Text{i18n.New("copy of the release", "复制这次释放"), short}
	}
	return []i18n.Text{clipf("copy of %s's key", "复制 %s 的键", who(h.Owners)), clipf("copy of %s", "复制 %s", who(h.Owners)), short}
}
