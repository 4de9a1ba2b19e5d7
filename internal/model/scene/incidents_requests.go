package scene

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// requestIncidents returns the requests that break a rule or reach a resource, the releases, a
// late release that leaves another client its lock, and the requests that a move is about.
func requestIncidents(x *index, about topic, past *history) (list []Incident) {
	for step, e := range x.events {
		if e.Kind != trace.KindExec {
			continue
		}
		if in, ok := requestIncident(x, about, past, e); ok {
			list = append(list, in.at(step, x.laneOf(e.Peer)))
		}
	}
	return list
}

func requestIncident(x *index, about topic, past *history, e *trace.Event) (in Incident, ok bool) {
	name := commandName(e)
	in = incident(IncidentWrite, ToneQuiet, name)
	in.To = x.laneOf(e.Actor)
	before, now := x.tl.Tally(e.Step-1).Owners, x.tl.Tally(e.Step).Owners
	broken := len(e.Violations) > 0
	switch w := e.Write; {
	case in.To == None:
		return in, false
	case w != nil && !w.Accepted:
		in.Kind, in.Tone = IncidentDecisive, ToneGood
		in.Labels = []i18n.Text{i18n.New("write rejected", "写入被拒绝"), i18n.New("rejected", "被拒绝")}
	case serviceLabels(past, e) != nil:
		in.Labels = serviceLabels(past, e)
	case w != nil && e.Sent().Name == "WRITE":
		in.Labels = writeLabels(e, w)
	case w != nil && e.Sent().Name == "ADD" && strings.HasSuffix(e.Text, " -1"):
		in.Labels = []i18n.Text{i18n.New("takes 1", "扣减 1")}
	case w != nil:
	case broken && len(before) == 1 && before[0] != e.Peer && len(now) == 0:
		in.Labels = []i18n.Text{clipf("%s removes %s's lock", "%s 删掉了 %s 的锁", name, before[0]), name}
	case broken && statementOf(about, e) != nil:
		in.Labels = nil // its tag names it
	case broken:
	case len(now) == 1 && now[0] != e.Peer && slices.Equal(before, now) && endsRelease(x, e):
		in.Kind, in.Tone = IncidentDecisive, ToneGood
		in.Labels = []i18n.Text{clipf("%s spares %s's lock", "%s 没动 %s 的锁", name, who(now)), name}
	case x.roleOf(in.To) == trace.RoleResource && len(x.tl.Stores) <= 1 && name.En != "SELECT" && statementOf(about, e) == nil:
		if in.Kind = IncidentRequest; e.Sent().Name == "READ" {
			in.Labels = []i18n.Text{clipf("reads %s", "读到 %s", e.Reply), i18n.New("reads", "读取")}
		}
	case releases(x, e) && statementOf(about, e) == nil && slices.Contains(before, e.Peer) && !slices.Contains(now, e.Peer):
		in.Kind, in.Labels, in.To = IncidentRequest, []i18n.Text{i18n.New("releases", "释放")}, None
	case slices.ContainsFunc(x.tl.MarksOn(e.Step), marksRequest):
	default:
		return in, false
	}
	if broken {
		in.Kind, in.Tone = IncidentDecisive, ToneWrong
	}
	return in, true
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
func releases(x *index, e *trace.Event) bool {
	return x.tl.Action(e.Step, e.Peer).Verb == "release"
}

// endsRelease reports whether e executes the last request of a release that finds the lock lost.
func endsRelease(x *index, e *trace.Event) bool {
	if !releases(x, e) || len(x.tl.Stores) > 1 {
		return false
	}
	for step := e.Step + 1; step <= x.tl.Len(); step++ {
		if next := x.tl.Trace.Event(step); next.Actor == e.Peer && next.Kind != trace.KindReceive {
			return next.Outcome == "not-held"
		}
	}
	return false
}

// serviceLabels names the request that e executes, if a headline counts it: the query of a
// fetch, or a step of a booking.
func serviceLabels(past *history, e *trace.Event) []i18n.Text {
	d := past.latest(e.Peer, e.Step, func(d *deed) bool { return d.Verb != "work" })
	switch {
	case d == nil:
	case d.Verb == "fetch" && len(d.Args) > 1 && d.Args[1] == e.Actor:
		return []i18n.Text{i18n.New("query", "查库")}
	case d.Verb != "book" || e.Write == nil:
	case e.Write.Name != "seat" && past.wasRejected(d, e.Step):
		return []i18n.Text{i18n.New("refund", "退款")}
	case e.Write.Name != "seat":
		return []i18n.Text{i18n.New("pays", "付款")}
	case len(e.Changes) > 0 && e.Changes[0].Fact.ID() == "seat-held":
		return []i18n.Text{i18n.New("holds", "占座")}
	default:
		return []i18n.Text{i18n.New("buys", "出票")}
	}
	return nil
}
