package scene

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/sentence"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Incident is something that leaves a sign or a label in a lane's history.
type Incident struct {
	Step   int          `json:"step"`
	Lane   int          `json:"-"`
	Kind   IncidentKind `json:"-"`
	Tone   string       `json:"tone,omitempty"` // empty for plain
	Labels []i18n.Text  `json:"-"`              // longest first; may be empty
	To     int          `json:"-"`              // the lane that a request goes to, or None
}

// IncidentKind says what happened. The kinds are ordered by how much their labels matter.
type IncidentKind uint8

// The kinds of incidents.
const (
	IncidentDecisive IncidentKind = iota // a request that breaks a rule, or is harmless although it comes late
	IncidentCrash
	IncidentPause // it lasts while the lane's state is paused
	IncidentFault
	IncidentDelay // of a message, from its departure
	IncidentEnd   // of a transaction
	IncidentBegin
	IncidentPromotion
	IncidentExpiry
	IncidentRefusal
	IncidentGrant   // labelled with its token or mode
	IncidentOverdue // it lasts while the lane's status is StatusWorks
	IncidentWrite
	IncidentRenewal
	IncidentLoss // of a message
	IncidentWake // only in a run that is about waking
	IncidentElection
)

func (b *builder) addIncident(lane int, kind IncidentKind, tone string, labels ...i18n.Text) {
	if lane != None {
		b.Incidents = append(b.Incidents, Incident{b.step, lane, kind, tone, labels, None})
	}
}

// addIncidents records what the step of e leaves behind.
func (b *builder) addIncidents(e *trace.Event) {
	lane := b.laneOf(e.Actor)
	switch id := e.Fact.ID(); {
	case e.Kind == KindEnd || e.Step == 0:
		return
	case e.Kind == trace.KindExec:
		b.addRequestIncident(e)
		if client, own := b.lanes[e.Peer]; own && b.renews(e.Peer, e.Step) {
			b.addRenewal(client)
		}
	case e.Kind == trace.KindFault:
		b.addFault(e, lane)
	case e.Kind == trace.KindExpire && !e.Aside:
		b.addExpiry(e, lane)
	case e.Kind == trace.KindLost && len(b.timeline.Stores) > 1 && slices.Contains(b.timeline.Stores, e.Peer):
		b.addIncident(b.laneOf(e.Peer), IncidentLoss, ToneFault)
	case e.Kind == trace.KindLost:
		b.addIncident(lane, IncidentLoss, ToneFault, i18n.New("message lost", "消息丢失"), i18n.New("lost", "丢失"))
	case e.Kind == trace.KindReceive && e.Wake:
		if b.aboutWaking() {
			b.addIncident(lane, IncidentWake, b.now.wakeTone())
		}
	case e.Kind == trace.KindReturn && e.Outcome == "not-acquired" && e.Act().Verb == "acquire":
		b.addIncident(lane, IncidentRefusal, ToneQuiet, i18n.New("gives up", "放弃"))
	case sentence.Unanswered(b.timeline, e):
		b.addIncident(lane, IncidentRefusal, ToneQuiet, i18n.New("error", "出错"))
	case b.refuses(e):
		b.addIncident(lane, IncidentRefusal, ToneQuiet, i18n.New("refused", "被拒"), i18n.New("no", "被拒"))
	case e.Kind == trace.KindReturn && (e.Outcome == "deadlock" || e.Outcome == "timeout" || e.Outcome == "busy" || e.Outcome == "conflict"):
		b.addIncident(lane, IncidentRefusal, ToneQuiet, shortForms(e.Fact)...)
	case id == "becomes-primary":
		b.addIncident(lane, IncidentPromotion, ToneFault, i18n.New("promoted", "升为主"))
	case id == "promotes":
		b.addIncident(lane, IncidentElection, ToneQuiet)
		b.Lanes[lane].Words.Set(b.step, Words{Tone: ToneQuiet, Forms: shortForms(e.Fact)})
	}
	b.addBeliefIncidents(e)
}

// addRequestIncident keeps the requests that break a rule or write, and a late release that is asked about.
func (b *builder) addRequestIncident(e *trace.Event) {
	name := Plain(e.Sent().Name)
	in := Incident{Step: b.step, Lane: b.laneOf(e.Peer), To: b.laneOf(e.Actor), Labels: []i18n.Text{name}}
	switch w := e.Write; {
	case in.Lane == None || in.To == None:
		return
	case w != nil && !w.Accepted:
		in.Tone, in.Labels = ToneGood, []i18n.Text{i18n.New("write rejected", "写入被拒绝"), i18n.New("rejected", "被拒绝")}
	case b.serviceLabels(e) != nil:
		in.Kind, in.Tone, in.Labels = IncidentWrite, ToneQuiet, b.serviceLabels(e)
	case w != nil:
		in.Kind, in.Tone = IncidentWrite, ToneQuiet
		if e.Sent().Name == "WRITE" {
			in.Labels = []i18n.Text{clipf("writes %s", "写入 %s", w.Value), i18n.New("writes", "写入")}
		}
	case len(e.Violations) == 0 && b.askedAbout(e) && b.sparesOwner(e):
		in.Tone, in.Labels = ToneGood, []i18n.Text{clipf("%s → %s", "%s → %s", name, e.Reply), name}
	case len(e.Violations) == 0:
		return
	}
	if len(e.Violations) > 0 {
		in.Kind, in.Tone = IncidentDecisive, ToneWrong
	}
	b.Incidents = append(b.Incidents, in)
}

// sparesOwner reports whether e executes a release that leaves another client its lock.
func (b *builder) sparesOwner(e *trace.Event) bool {
	a, _ := b.world.Actor(e.Peer)
	owners := b.timeline.Tally(e.Step).Owners
	return a.Performs("release") && len(b.timeline.OwnerChanges(e.Step)) == 0 && len(owners) > 0 && !slices.Contains(owners, e.Peer)
}

// askedAbout reports whether a question is about the request that e executes.
func (b *builder) askedAbout(e *trace.Event) bool {
	return slices.Contains(b.headliner.questions, e.Step)
}

func (b *builder) addFault(e *trace.Event, lane int) {
	labels := shortForms(e.Fact)
	if labels == nil {
		labels = []i18n.Text{phrase(e.Fact, e.Text), i18n.New("fault", "故障")}
	}
	switch id := e.Fact.ID(); {
	case e.State == trace.StateCrashed:
		b.addIncident(lane, IncidentCrash, ToneFault, labels...)
	case e.State == trace.StatePaused:
		b.addIncident(lane, IncidentPause, ToneFault, labels[0], i18n.New("paused", "暂停"))
	case id == "group-partition":
		for i := range b.Lanes {
			if side := b.Lanes[i].Side.At(b.step); side > 0 {
				b.addIncident(i, IncidentFault, ToneFault, clipf("cut off: side %d", "分区：第 %d 侧", side), clipf("side %d", "%d 侧", side))
			}
		}
	case id == "group-heal":
		b.addIncident(b.Home, IncidentFault, ToneFault, i18n.New("network is whole", "网络恢复"), i18n.New("healed", "恢复"))
	case id == "heal":
		b.addIncident(lane, IncidentFault, ToneFault, i18n.New("link is back", "连接恢复"), i18n.New("link", "连通"))
	case lane == None:
		b.addIncident(b.Home, IncidentFault, ToneFault, labels...)
	default:
		b.addIncident(lane, IncidentFault, ToneFault, labels...)
	}
}

// addExpiry labels an expiry, unless it only follows one that has freed the lock already.
func (b *builder) addExpiry(e *trace.Event, lane int) {
	if len(e.Holdings)+len(e.Sessions) > 0 || len(b.timeline.Stores) == 1 && len(e.Changes) > 0 {
		at := Rounded(millis(e.At))
		b.addIncident(lane, IncidentExpiry, ToneTruth, clipf("expires at %s", "%s 时到期", at), i18n.New("expires", "到期"), i18n.New("ends", "到期"))
	}
}

// refuses reports whether e ends an attempt, or a round of one, that has left no trace in the
// store. A client that has joined a queue is not refused.
func (b *builder) refuses(e *trace.Event) bool {
	if e.Kind == trace.KindReturn {
		return e.Outcome == "not-acquired"
	}
	a, ok := b.world.Actor(e.Actor)
	if e.Kind != trace.KindReceive || !ok || a.Asks == "" || b.tracker.queued[e.Actor] || len(b.timeline.Tally(e.Step).Owners) == 0 {
		return false
	}
	for step := e.Step + 1; step <= b.timeline.Len() && b.timeline.At(step) == e.At; step++ {
		if b.timeline.Trace.Event(step).Actor == e.Actor {
			return false
		}
	}
	return true
}

// addBeliefIncidents records grants, renewals, and the start of work without a lease.
func (b *builder) addBeliefIncidents(e *trace.Event) {
	lane, own := b.lanes[e.Actor]
	if !own || b.Lanes[lane].Role != trace.RoleClient {
		return
	}
	l := &b.Lanes[lane]
	before := l.Status.At(b.step - 1)
	believed := before == StatusHolds || before == StatusWrong
	switch mode := l.Mode.At(b.step); {
	case l.Status.At(b.step) == StatusWorks && before != StatusWorks:
		b.addIncident(lane, IncidentOverdue, ToneQuiet, i18n.New("lease over", "租约已结束"), i18n.New("overdue", "已超期"), i18n.New("late", "超期"))
	case !mode.IsZero() && mode != l.Mode.At(b.step-1):
		b.addIncident(lane, IncidentGrant, ToneBelief, clipf("%s lock", "%s锁", mode), mode)
	case !timeline.Granted(e, e.Actor):
	case believed && e.Kind != trace.KindReturn && l.Until.At(b.step) > l.Until.At(b.step-1):
		b.addRenewal(lane)
	case !believed && e.Beliefs[0].Token > 0 && b.usesTokens():
		b.addIncident(lane, IncidentGrant, ToneBelief, clipf("token %d", "令牌 %d", e.Beliefs[0].Token), clipf("%d", "%d", e.Beliefs[0].Token))
	}
}

// usesTokens reports whether tokens matter in the run: a write brings one, or their order breaks.
func (b *builder) usesTokens() bool {
	h := b.history
	return slices.ContainsFunc(h.writes, func(w write) bool { return w.Token > 0 }) || h.breaks("tokens-grow")
}
