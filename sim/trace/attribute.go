package trace

import (
	"cmp"
	"slices"
)

// Attribute completes e, the event of the next step, with what follows from the world before it:
// the owners of watched keys, the tables of deleted rows, and the [End] of each key and lease. The
// ends of sessions must be set already.
func (w *World) Attribute(e *Event) {
	for i := range e.Watches {
		if c := &e.Watches[i]; !c.Gone {
			_, c.Owner = w.useOf(w.Keys[KeyID{c.Store, c.Key}])
		}
	}
	for i := range e.Changes {
		if c := &e.Changes[i]; c.Deleted {
			old := w.Keys[KeyID{c.Store, c.Key}]
			c.Table = old.Table
			object, owner := w.useOf(old)
			e.addEnd(End{Store: c.Store, Object: object, Name: c.Key, Owner: owner})
		}
	}
	keys := e.Ends
	for _, h := range e.Holdings {
		w.endLeases(e, h, keys)
	}
}

// endLeases adds the ends of the leases that a changed holding lacks, unless one of keys stands for them.
func (w *World) endLeases(e *Event, h Holding, keys []End) {
	before := w.Holdings[HoldingID{h.Store, h.Lock}].Owners
	for _, owner := range before {
		withKey := func(end End) bool {
			return end.Store == h.Store && end.Owner == owner && (end.Object == ObjectEntry || w.isLock(end, h.Lock))
		}
		end := End{Store: h.Store, Object: ObjectLock, Name: h.Lock, Owner: owner}
		switch {
		case slices.Contains(h.Owners, owner), slices.ContainsFunc(keys, withKey):
		case owner != e.Peer && slices.Contains(before, e.Peer): // a fellow holder's request sweeps it away
			end.Cause = CauseExpired
			e.Ends = append(e.Ends, end)
		default:
			e.addEnd(end)
		}
	}
}

func (w *World) isLock(end End, lock string) bool {
	return end.Object == ObjectLock && cmp.Or(w.Keys[KeyID{end.Store, end.Name}].Lock, end.Name) == lock
}

// useOf returns what a key is and whose it is, as far as that is known.
func (w *World) useOf(k KeyChange) (object Object, owner string) {
	switch h, held := w.Holdings[HoldingID{k.Store, cmp.Or(k.Lock, k.Key)}]; {
	case len(h.Owners) == 1:
		return ObjectLock, h.Owners[0]
	case held:
		return ObjectLock, ""
	case k.Owner != "" || k.Session != "":
		return ObjectEntry, cmp.Or(k.Owner, k.Session)
	}
	return "", ""
}

func (e *Event) addEnd(end End) {
	end.Cause = e.causeOf(end)
	e.Ends = append(e.Ends, end)
}

// causes gives the cause of the ends in an event that is no request, by the id of its fact.
var causes = map[string]Cause{
	"remove": CauseRemoved, "evict": CauseRemoved, "flush": CauseRemoved, "leases-revoked": CauseRevoked,
	"copies": CauseCopied, "copies-all": CauseCopied,
	"record-lease-over": CauseLapsed, "row-lease-over": CauseLapsed, "jump": CauseLapsed,
}

func (e *Event) causeOf(end End) Cause {
	switch purpose := e.Request().Purpose; {
	case purpose == PurposeRelease:
		return CauseReleased
	case len(e.Ends) > 0 && e.Ends[0].Object == ObjectSession:
		return e.Ends[0].Cause
	case causes[e.Fact.ID()] != "":
		return causes[e.Fact.ID()]
	case e.Kind == KindExpire:
		return CauseExpired
	case end.Store != e.Actor, end.Object == ObjectEntry && purpose != "": // a server of an ensemble catches up
		return CauseCopied
	case e.Kind != KindExec:
		return CauseLost
	case end.Owner == e.Peer:
		return CauseReleased
	case purpose == PurposeTake && end.Object == ObjectLock:
		return CauseTakenOver
	}
	return CauseDeleted
}
