package scene

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// renewal is a lease that the only store has prolonged, while its reply is under way. The figure
// shows the new deadline at once, or it would contradict the reply that it quotes.
type renewal struct {
	executed, heard int // steps of the trace
	until           int64
}

// renewals holds each client's latest renewal, over the steps of the trace.
type renewals map[string]Track[renewal]

func renewalsOf(x *index) renewals {
	if len(x.tl.Stores) != 1 {
		return nil
	}
	all, latency := renewals{}, fastestMessage(x.tl)
	for step, now := range x.replay() {
		e := x.events[step]
		if r, ok := renewalOf(x.tl, now.world, e, latency); ok {
			all[e.Peer] = append(all[e.Peer], timeline.Change[renewal]{Step: e.Step, Value: r})
		}
	}
	return all
}

// renewalOf looks ahead from a command to the deadline that its reply gives the client. A
// reply that is lost or late gives none, so the figure keeps to what the client believes.
func renewalOf(tl *timeline.Timeline, w *trace.World, e *trace.Event, latency int64) (r renewal, ok bool) {
	a, ok := w.Actor(e.Peer)
	if e.Kind != trace.KindExec || !ok || len(a.Beliefs) != 1 || e.Actor != tl.Stores[0] {
		return r, false
	}
	if a.Asks != "" || a.Performs("release") { // taking it again, or giving up one hold, is no renewal
		return r, false
	}
	arrives, held := int(tl.Leg(e.Step).Arrives), a.Beliefs[0]
	if held.Until == 0 && w.Truth[held.Lock].Owner == a.Name && prolongs(e, held.Lock) { // a library that tells no deadline
		return renewal{executed: e.Step}, true
	}
	if arrives == 0 || tl.Leg(e.Step).Lost || tl.UnderWay(arrives) > latency {
		return r, false
	}
	for step := arrives; step <= tl.Len() && tl.At(step) == tl.At(arrives); step++ {
		next := tl.Trace.Event(step)
		if next.Actor != a.Name || next.Kind == trace.KindReturn && next.Act().Verb != "renew" {
			continue
		}
		if next.Kind == trace.KindReceive && next.Peer == e.Actor && step > arrives { // another reply
			return r, false
		}
		for _, belief := range next.Beliefs {
			if belief.Holds && belief.Lock == held.Lock && belief.Owner == held.Owner && belief.Until > held.Until {
				return renewal{e.Step, step, belief.Until}, true
			}
		}
	}
	return r, false
}

// prolongs reports whether e sets the expiry of the key under which an importer's code keeps a lock.
func prolongs(e *trace.Event, lock string) bool {
	return slices.ContainsFunc(e.Changes, func(c trace.KeyChange) bool { return c.Lock == lock && c.Expires > e.At })
}

// deadline returns the earliest end of a client's leases, or 0.
func (all renewals) deadline(a *trace.ActorView, event int) (until int64) {
	if r := all[a.Name].At(event); event < r.heard && len(a.Beliefs) > 0 {
		return r.until
	}
	for _, belief := range a.Beliefs {
		if until == 0 || belief.Until != 0 && belief.Until < until {
			until = belief.Until
		}
	}
	return until
}

// executes reports whether a step of the trace executes a client's renewal.
func (all renewals) executes(client string, event int) bool {
	return event > 0 && all[client].At(event).executed == event
}

var renewsLabel = i18n.New("renews", "续期")

func renewalIncidents(x *index, all renewals) (list []Incident) {
	for step, e := range x.events {
		if lane, own := x.ownLane(e.Peer); own && all.executes(e.Peer, e.Step) {
			list = append(list, renewalIncident(x).at(step, lane))
		}
	}
	return list
}

func renewalIncident(x *index) Incident {
	in := incident(IncidentRenewal, ToneTruth, renewsLabel)
	if x.roleOf(x.home) == trace.RoleStore {
		in.To = x.home
	}
	return in
}
