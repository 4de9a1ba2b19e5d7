package scene

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// renewal is a lease that the only store has prolonged, while its reply is under way. The figure
// shows the new deadline at once, or it would contradict the reply that it quotes.
type renewal struct {
	executed, heard int // steps of the trace
	until           int64
}

// noteRenewal looks ahead from a command to the deadline that its reply gives the client. A
// reply that is lost or late gives none, so the figure keeps to what the client believes.
func (b *builder) noteRenewal(e *trace.Event) {
	a, ok := b.world.Actor(e.Peer)
	if e.Kind != trace.KindExec || !ok || len(a.Beliefs) != 1 || len(b.timeline.Stores) != 1 || e.Actor != b.timeline.Stores[0] {
		return
	}
	if a.Asks != "" || a.Performs("release") { // taking it again, or giving up one hold, is no renewal
		return
	}
	arrives, held := int(b.timeline.Leg(e.Step).Arrives), a.Beliefs[0]
	if held.Until == 0 && b.world.Truth[held.Lock].Owner == a.Name && prolongs(e, held.Lock) { // a library that tells no deadline
		b.renewals[a.Name] = renewal{executed: e.Step}
		return
	}
	if arrives == 0 || b.timeline.Leg(e.Step).Lost || b.timeline.UnderWay(arrives) > b.latency {
		return
	}
	for step := arrives; step <= b.timeline.Len() && b.timeline.At(step) == b.timeline.At(arrives); step++ {
		next := b.timeline.Trace.Event(step)
		if next.Actor != a.Name || next.Kind == trace.KindReturn && next.Act().Verb != "renew" {
			continue
		}
		if next.Kind == trace.KindReceive && next.Peer == e.Actor && step > arrives { // another reply
			return
		}
		for _, belief := range next.Beliefs {
			if belief.Holds && belief.Lock == held.Lock && belief.Owner == held.Owner && belief.Until > held.Until {
				b.renewals[a.Name] = renewal{e.Step, step, belief.Until}
				return
			}
		}
	}
}

// prolongs reports whether e sets the expiry of the key under which an importer's code keeps a lock.
func prolongs(e *trace.Event, lock string) bool {
	return slices.ContainsFunc(e.Changes, func(c trace.KeyChange) bool { return c.Lock == lock && c.Expires > e.At })
}

// deadline returns the earliest end of a client's leases, or 0.
func (b *builder) deadline(a *trace.ActorView) (until int64) {
	if r := b.renewals[a.Name]; b.world.Step < r.heard && len(a.Beliefs) > 0 {
		return r.until
	}
	for _, belief := range a.Beliefs {
		if until == 0 || belief.Until != 0 && belief.Until < until {
			until = belief.Until
		}
	}
	return until
}

// renews reports whether a step of the trace executes a client's renewal.
func (b *builder) renews(client string, event int) bool {
	return event > 0 && b.renewals[client].executed == event
}

func (b *builder) addRenewal(lane int) {
	renews, to := i18n.New("renews", "续期"), None
	if b.RoleOf(b.Home) == trace.RoleStore {
		to = b.Home
	}
	b.insertIncident(Incident{b.step, lane, IncidentRenewal, ToneTruth, []i18n.Text{renews}, to, nil})
	b.addTag(lane, TagRenewal, renews)
}

// renewalNote words the store's new expiry in the step that renews the lock, and is otherwise empty.
func (b *builder) renewalNote(owners []string) i18n.Text {
	if len(owners) != 1 || !b.renews(owners[0], b.world.Step) {
		return i18n.Text{}
	}
	for _, c := range b.timeline.Trace.Event(b.world.Step).Changes {
		if c.Key == b.timeline.Header.Lock && c.Expires > b.world.At {
			return clipf("renewed: %s left", "已续期：还剩 %s", span(c.Expires-b.world.At))
		}
	}
	return i18n.Text{}
}
