package scene

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// addRequestIncident keeps the requests that break a rule or reach a resource, the releases, a
// late release that leaves another client its lock, and the requests that a move is about.
func (b *builder) addRequestIncident(e *trace.Event) {
	name := commandName(e)
	in := Incident{b.step, b.laneOf(e.Peer), IncidentWrite, ToneQuiet, []i18n.Text{name}, b.laneOf(e.Actor), nil}
	before, now := b.timeline.Tally(e.Step-1).Owners, b.timeline.Tally(e.Step).Owners
	broken := len(e.Violations) > 0
	switch w := e.Write; {
	case in.Lane == None || in.To == None:
		return
	case w != nil && !w.Accepted:
		in.Kind, in.Tone = IncidentDecisive, ToneGood
		in.Labels = []i18n.Text{i18n.New("write rejected", "写入被拒绝"), i18n.New("rejected", "被拒绝")}
	case b.serviceLabels(e) != nil:
		in.Labels = b.serviceLabels(e)
	case w != nil && e.Sent().Name == "WRITE":
		in.Labels = writeLabels(e, w)
	case w != nil && e.Sent().Name == "ADD" && strings.HasSuffix(e.Text, " -1"):
		in.Labels = []i18n.Text{i18n.New("takes 1", "扣减 1")}
	case w != nil:
	case broken && len(before) == 1 && before[0] != e.Peer && len(now) == 0:
		in.Labels = []i18n.Text{clipf("%s removes %s's lock", "%s 删掉了 %s 的锁", name, before[0]), name}
	case broken && b.statementOf(e) != nil:
		in.Labels = nil // its tag names it
	case broken:
	case len(now) == 1 && now[0] != e.Peer && slices.Equal(before, now) && b.endsRelease(e):
		in.Kind, in.Tone = IncidentDecisive, ToneGood
		in.Labels = []i18n.Text{clipf("%s spares %s's lock", "%s 没动 %s 的锁", name, who(now)), name}
	case b.RoleOf(in.To) == trace.RoleResource && len(b.timeline.Stores) <= 1 && name.En != "SELECT" && b.statementOf(e) == nil:
		if in.Kind = IncidentRequest; e.Sent().Name == "READ" {
			in.Labels = []i18n.Text{clipf("reads %s", "读到 %s", e.Reply), i18n.New("reads", "读取")}
		}
	case b.releases(e) && b.statementOf(e) == nil && slices.Contains(before, e.Peer) && !slices.Contains(now, e.Peer):
		in.Kind, in.Labels, in.To = IncidentRequest, []i18n.Text{i18n.New("releases", "释放")}, None
	case slices.ContainsFunc(b.timeline.MarksOn(e.Step), marksRequest):
	default:
		return
	}
	if broken {
		in.Kind, in.Tone = IncidentDecisive, ToneWrong
	}
	b.insertIncident(in)
}

func marksRequest(m trace.Mark) bool { return strings.HasPrefix(m.Name, catalog.RequestMark) }

// commandName returns the name of an event's command or script.
func commandName(e *trace.Event) i18n.Text { return Plain(strings.TrimSuffix(e.Sent().Name, ".lua")) }

// carriesToken reports whether a request includes the token that its writer has.
func carriesToken(e *trace.Event, w *trace.Write) bool {
	return w.Token > 0 && strings.Contains(e.Text, "token")
}

func writeLabels(e *trace.Event, w *trace.Write) []i18n.Text {
	labels := []i18n.Text{clipf("writes %s", "写入 %s", w.Value), i18n.New("writes", "写入")}
	if carriesToken(e, w) {
		return slices.Insert(labels, 0, clipf("%s, token %d", "%s，令牌 %d", labels[0], w.Token))
	}
	return labels
}

// releases reports whether e executes a request of a client that is releasing a lock.
func (b *builder) releases(e *trace.Event) bool {
	a, _ := b.world.Actor(e.Peer)
	return a.Performs("release")
}

// endsRelease reports whether e executes the last request of a release that finds the lock lost.
func (b *builder) endsRelease(e *trace.Event) bool {
	if !b.releases(e) || len(b.timeline.Stores) > 1 {
		return false
	}
	for step := e.Step + 1; step <= b.timeline.Len(); step++ {
		if next := b.timeline.Trace.Event(step); next.Actor == e.Peer && next.Kind != trace.KindReceive {
			return next.Outcome == "not-held"
		}
	}
	return false
}
