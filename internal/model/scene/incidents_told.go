package scene

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// fewRequests is the number of requests for data up to which a picture shows them all.
const fewRequests = 12

// storyRequests returns the requests that no other sign shows, if the story speaks of them or they concern
// the data in a row.
func storyRequests(x *index, about topic, r *Run, told map[int]bool) (list []Incident) {
	shown := map[int]bool{}
	for _, in := range r.Incidents {
		for _, step := range in.Steps {
			shown[step] = true
		}
	}
	var data []Incident
	missed := map[string]bool{} // by client: its latest request was a watch that came too late
	for step, e := range x.events {
		_, own := x.ownLane(e.Peer)
		atStore := e.Kind == trace.KindExec && x.tl.Role(e.Actor) == trace.RoleStore
		if !atStore || !own || shown[step] || statementOf(about, e) != nil {
			continue
		}
		if len(x.tl.Stores) > 1 && (len(r.Primary) == 0 || e.Effect != trace.EffectFailed) {
			// The servers' rows show it.
			continue
		}
		op := e.Request()
		looksAgain := missed[e.Peer] && op.Purpose == trace.PurposeRead
		isWatch := op.Purpose == trace.PurposeWait && op.HeldFor == ""
		toldEntry := told[step] && op.Object == trace.ObjectEntry
		missed[e.Peer] = isWatch && (e.Effect == trace.EffectNothing || toldEntry && watchesNobody(e))
		switch {
		case r.Subject == timeline.SubjectRows && op.Detail == trace.DetailLocking &&
			e.Effect == trace.EffectRefused && op.HeldFor == "":
			list = append(list, retries(x, r.history, step)...)
		case told[step] && !speaksForItself(x, about, r, e), missed[e.Peer], looksAgain, ordersQueue(x, e):
			in := wordedRequest(x, step)
			if op.Purpose == trace.PurposeTake && grantsAtOnce(r.history, e) { // the client takes it for a success
				in.Kind = IncidentRequest
			}
			list = append(list, in)
		case op.Detail == trace.DetailLocking && e.Effect == trace.EffectNothing && x.clients.gapWaits,
			(hasData(r.Rows, x.laneOf(e.Actor)) || r.hasRow(RowPool)) && op.Object == trace.ObjectData &&
				len(r.Lines) == 0:
			data = append(data, wordedRequest(x, step))
		}
	}
	if len(data) > fewRequests {
		return list
	}
	return append(list, data...)
}

// speaksForItself reports whether the line, the dots, a gauge or a hook show all that a request has done.
func speaksForItself(x *index, about topic, r *Run, e *trace.Event) bool {
	op, verb := e.Request(), x.tl.Action(e.Step, e.Peer).Verb
	before := x.tl.Tally(e.Step - 1).Owners
	outsider := len(before) > 0 && !slices.Contains(before, e.Peer)
	switch {
	case op.HeldFor == trace.ObjectRow, e.ShortReply.ID() == "reply-deadlock": // its wait shows it
		return true
	case r.Subject == timeline.SubjectRows && op.Purpose == trace.PurposeWrite && !fails(e):
		return !r.hasRow(RowData)
	case op.Purpose == trace.PurposeTake: // unless it succeeds on another's lock
		challenges := outsider && len(r.Lines) == 1 && len(r.Rows) > 0 && e.Effect != trace.EffectQueued
		intrudes := challenges && (e.Effect == trace.EffectDone || grantsAtOnce(r.history, e))
		return e.Effect != trace.EffectFailed && e.Effect != trace.EffectNothing && !intrudes
	case op.Detail == trace.DetailOpen:
		return false
	case op.Purpose == trace.PurposeRenew:
		return !fails(e) || op.Object != trace.ObjectLock
	case op.Detail == trace.DetailCommit && verb == "release":
		return !slices.Contains(x.tl.Tally(e.Step).Owners, e.Peer)
	case len(e.Holdings) > 0, isRoutine(op), renews(x.tl, e):
		return true
	case op.Detail == trace.DetailLocking:
		return e.Effect == trace.EffectDone && !(about.kind == "wait" && len(r.Lines) > 1) // which rows does it want?
	case op.Purpose == trace.PurposeRelease:
		return op.Object == trace.ObjectEntry && r.hasRow(RowEntry) || op.Object == trace.ObjectLock && !fails(e)
	case r.hasRow(RowIndex) && op.Purpose == trace.PurposeWait && op.HeldFor != "", r.hasRow(RowClock):
		// The client compares the reply with those.
		return e.Effect == "" || len(before) == 0 && op.Purpose == trace.PurposeWait && !fails(e)
	case op.Purpose == trace.PurposeWait:
		return !watchesNobody(e)
	}
	waits := verb == "acquire" || verb == "try" || verb == "do"
	polls := op.Purpose == trace.PurposeRead && op.Object != trace.ObjectToken && waits
	if !polls {
		return false
	}
	matters := outsider && (fails(e) || r.hasRow(RowOwner) || grantsAtOnce(r.history, e))
	return !matters
}

// watchesNobody reports whether e sets a watch on a key that no client has.
func watchesNobody(e *trace.Event) bool {
	return slices.ContainsFunc(e.Watches, func(w trace.WatchChange) bool { return w.Owner == "" && !w.Gone })
}

// ordersQueue reports whether a waiter learns something about its place that the numbers in the queue do not say.
func ordersQueue(x *index, e *trace.Event) bool {
	answer := e.Answer()
	return (answer.Lowest != "" || answer.Oldest) && !slices.Contains(x.tl.Tally(e.Step).Owners, e.Peer)
}

// retries returns the ring of a client that finds a row locked at a step and tries again later. The ring of
// a last attempt comes with the end of its action.
func retries(x *index, past *history, step int) []Incident {
	e := x.events[step]
	d := past.latest(e.Peer, e.Step, func(*deed) bool { return true })
	if d == nil || d.to == 0 || past.At(d.to)-e.At <= briefWait {
		return nil
	}
	labels := []i18n.Text{i18n.New("busy", "忙")}
	for next := range eventsBetween(x.tl, e.Step, d.to) {
		if next.Kind == trace.KindSend && next.Actor == e.Peer && next.Request().Terms == e.Request().Terms {
			labels = slices.Insert(labels, 0, i18n.New("busy: retries", "忙：稍后重试"))
			break
		}
	}
	return []Incident{incident(IncidentDenied, ToneQuiet, labels...).withArrow(x, step)}
}

// grantsAtOnce reports whether the sender of a request believes in the lock a moment later, without a handover.
func grantsAtOnce(past *history, e *trace.Event) bool {
	return slices.ContainsFunc(past.grants, func(g grant) bool {
		return g.Actor == e.Peer && g.step > e.Step && past.At(g.step)-e.At <= briefWait &&
			past.ownerChanged.At(g.step) <= e.Step
	})
}
