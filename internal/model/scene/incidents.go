package scene

import (
	"slices"
	"strings"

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
	// Steps are the steps that it stands for, ascending: of a request, those that send, execute and
	// answer it. Nil means only Step.
	Steps []int `json:"-"`
}

// IncidentKind says what happened. The kinds are ordered by how much their labels matter.
type IncidentKind uint8

// The kinds of incidents.
const (
	IncidentDecisive IncidentKind = iota // a request that breaks a rule, or is harmless although it comes late
	IncidentCrash
	IncidentExit  // a client ends normally while the store lists it as an owner
	IncidentPause // it lasts while the lane's state is paused
	IncidentFault
	IncidentRepair  // the end of a fault
	IncidentBlocked // by a row's holder, to whom it points
	IncidentEnd     // of a transaction
	IncidentBegin
	IncidentPromotion
	IncidentExpiry
	IncidentWake    // only in a run that is about waking
	IncidentMistake // it lasts while the lane's status is StatusWrong
	IncidentOverdue // it lasts while the lane's status is StatusWorks
	IncidentGrant   // labelled with its token or mode
	IncidentWrite
	IncidentRequest // a read, or a command that explains a lock's line or gauge
	IncidentRenewal
	IncidentRefusal
)

func (b *builder) addIncident(lane int, kind IncidentKind, tone string, labels ...i18n.Text) {
	b.insertIncident(Incident{b.step, lane, kind, tone, labels, None, nil})
}

// insertIncident keeps the incidents in order. Of those that recur, such as renewals and a lane's
// reads and refusals, only the first keeps its labels.
func (b *builder) insertIncident(in Incident) {
	if in.Lane == None {
		return
	}
	if in.Kind >= IncidentRequest && len(in.Labels) > 0 {
		key := recurring{None, in.Labels[0]}
		const fewLanes = 6 // among more, one label speaks for all
		if len(b.Lanes) <= fewLanes && (in.Kind == IncidentRefusal || b.RoleOf(in.To) == trace.RoleResource) {
			key.lane = in.Lane
		}
		if b.labelled[key] {
			in.Labels = nil
		}
		b.labelled[key] = true
	}
	b.Incidents = slices.Insert(b.Incidents, len(upTo(b.Incidents, in.Step, func(o Incident) int { return o.Step })), in)
}

// recurring identifies a label that is shown only once.
type recurring struct {
	lane  int
	label i18n.Text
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
	case id == "restart-empty" || id == "restart-empty-index":
		b.addIncident(lane, IncidentFault, ToneFault, i18n.New("restarts, empty", "重启，数据全无"), i18n.New("empty", "清空重启"))
	case id == "restart-snapshot":
		b.addIncident(lane, IncidentFault, ToneFault, i18n.New("restarts from a snapshot", "从快照重启"), i18n.New("restart", "重启"))
	case e.Kind == trace.KindFault || strings.HasPrefix(id, "restart"):
		b.addFault(e, lane)
	case e.State == trace.StateCrashed:
		b.addIncident(lane, IncidentCrash, ToneFault, i18n.New("crash", "崩溃"))
	case e.State == trace.StateExited && slices.Contains(b.timeline.Tally(e.Step).Owners, e.Actor):
		b.addIncident(lane, IncidentCrash, ToneFault, i18n.New("exits", "退出"))
	case e.Kind == trace.KindExpire && !e.Aside:
		b.addExpiry(e, lane)
	case e.Kind == trace.KindReceive && e.Wake:
		if b.aboutWaking() {
			b.addWake(e.Actor, lane)
		}
	case e.Kind == trace.KindReturn && e.Outcome == "not-acquired" && e.Act().Verb == "acquire":
		b.addIncident(lane, IncidentRefusal, ToneQuiet, i18n.New("gives up", "放弃"))
	case sentence.Unanswered(b.timeline, e):
		b.addIncident(lane, IncidentRefusal, ToneQuiet, i18n.New("error", "出错"))
	case b.refuses(e):
		b.addIncident(lane, IncidentRefusal, ToneQuiet, i18n.New("refused", "被拒"))
	case e.Kind == trace.KindReturn && e.Outcome == "deadlock":
		b.addIncident(lane, IncidentRefusal, ToneQuiet, i18n.New("rolled back", "被回滚"))
	case e.Kind == trace.KindReturn && (e.Outcome == "timeout" || e.Outcome == "busy" || e.Outcome == "conflict"):
		b.addIncident(lane, IncidentRefusal, ToneQuiet, shortForms(e.Fact)...)
	case id == "becomes-primary":
		b.addPromotion(lane)
	}
	b.addBeliefIncidents(e)
}

func (b *builder) addWake(client string, lane int) {
	woken := i18n.New("woken", "被唤醒")
	switch owners := b.timeline.Tally(b.world.Step).Owners; {
	case slices.Contains(owners, client):
		b.addIncident(lane, IncidentWake, ToneTruth, i18n.New("gets the lock", "得到锁"), woken)
	case len(owners) > 0:
		b.addIncident(lane, IncidentWake, b.now.wakeTone(), i18n.New("woken for nothing", "白白被唤醒"), woken)
	default:
		b.addIncident(lane, IncidentWake, b.now.wakeTone(), woken)
	}
}

// addPromotion says whether the new primary lacks a key that a client counts on.
func (b *builder) addPromotion(lane int) {
	labels := []i18n.Text{i18n.New("promoted", "升为主节点"), i18n.New("promoted", "升为主")}
	if believers := b.world.Believers(b.timeline.Header.Lock); len(believers) > 0 && b.Lanes[lane].Has.At(b.step).IsZero() {
		labels = slices.Insert(labels, 0,
			clipf("promoted, without %s's key", "升为主节点，没有 %s 的键", who(believers)), i18n.New("promoted, empty", "升为主，没有键"))
	}
	b.addIncident(lane, IncidentPromotion, ToneFault, labels...)
}

// addMistakes labels each wrong belief that lasts.
func (b *builder) addMistakes() {
	labels := []i18n.Text{i18n.New("thinks it has the lock", "以为自己持有锁"), i18n.New("thinks it has it", "以为持有"), i18n.New("unaware", "不知情")}
	for i, lane := range b.Lanes {
		for j, c := range lane.Status {
			if c.Value == StatusWrong && b.Lasts(lane.Status, j) {
				b.insertIncident(Incident{c.Step, i, IncidentMistake, ToneWrong, labels, None, nil})
			}
		}
	}
}

func (b *builder) addFault(e *trace.Event, lane int) {
	labels := shortForms(e.Fact)
	if labels == nil {
		labels = []i18n.Text{phrase(e.Fact, e.Text), i18n.New("fault", "故障")}
	}
	switch id := e.Fact.ID(); {
	case id == "vanish":
		b.addIncident(lane, IncidentCrash, ToneFault, i18n.New("machine vanishes", "机器消失"), i18n.New("vanishes", "消失"))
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
		b.addIncident(b.Home, IncidentRepair, ToneFault, i18n.New("network is whole", "网络恢复"), i18n.New("healed", "恢复"))
	case id == "heal":
		b.addIncident(lane, IncidentRepair, ToneFault, i18n.New("link is back", "连接恢复"), i18n.New("back", "恢复"))
	case lane == None:
		b.addIncident(b.Home, IncidentFault, ToneFault, labels...)
	default:
		b.addIncident(lane, IncidentFault, ToneFault, labels...)
	}
}

// addExpiry labels an expiry, unless it only follows one that has freed the lock already.
func (b *builder) addExpiry(e *trace.Event, lane int) {
	if len(e.Holdings)+len(e.Sessions) > 0 || len(b.timeline.Stores) == 1 && len(e.Changes) > 0 {
		b.addIncident(lane, IncidentExpiry, ToneTruth, expiryLabel(e), i18n.New("expires", "到期"), i18n.New("ends", "到期"))
	}
}

func expiryLabel(e *trace.Event) i18n.Text {
	if len(e.Sessions) > 0 {
		return clipf("%s's session expires", "%s 的会话到期", e.Sessions[0].Actor)
	}
	return i18n.New("expires", "到期")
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
		b.addIncident(lane, IncidentOverdue, ToneQuiet,
			i18n.New("works on, lease over", "租约已结束，仍在工作"), i18n.New("lease over", "租约已结束"), i18n.New("overdue", "已超期"))
	case !mode.IsZero() && mode != l.Mode.At(b.step-1):
		b.addIncident(lane, IncidentGrant, ToneBelief, clipf("%s lock", "%s锁", mode), mode)
	case believed && e.Asks != nil && slices.Contains(b.world.Believers(*e.Asks), e.Actor):
		b.insertIncident(Incident{b.step, lane, IncidentRequest, ToneQuiet, []i18n.Text{i18n.New("asks again", "再次加锁")}, b.Home, nil})
	case !timeline.Granted(e, e.Actor):
	case believed && e.Kind != trace.KindReturn && l.Until.At(b.step) > l.Until.At(b.step-1):
		b.addRenewal(lane)
	case !believed && e.Beliefs[0].Token > 0 && b.usesTokens():
		b.addIncident(lane, IncidentGrant, ToneBelief, clipf("token %d", "令牌 %d", e.Beliefs[0].Token))
	}
}

// usesTokens reports whether tokens matter in the run: a write brings one, or their order breaks.
func (b *builder) usesTokens() bool {
	h := b.history
	return slices.ContainsFunc(h.writes, func(w write) bool { return w.Token > 0 }) || h.breaks("tokens-grow")
}
