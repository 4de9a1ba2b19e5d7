package scene

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/sentence"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// refusalIncidents returns the attempts and actions that fail.
func refusalIncidents(x *index) (list []Incident) {
	queued := map[string]bool{} // by client: its current attempt has changed a key
	for step, now := range x.replay() {
		e := x.events[step]
		for e := range x.eventsIn(step) {
			if e.Kind == trace.KindExec && len(e.Changes) > 0 {
				queued[e.Peer] = true
			} else if e.Kind == trace.KindCall {
				delete(queued, e.Actor)
			}
		}
		labels, fails := failure(x.tl, e)
		if e.Kind == trace.KindReceive && !e.Wake && !queued[e.Actor] && endsRound(x.tl, now.world, e) {
			labels, fails = []i18n.Text{refusedLabel}, true
		}
		if fails {
			list = append(list, incident(IncidentRefusal, ToneQuiet, labels...).at(step, x.laneOf(e.Actor)))
		}
	}
	return list
}

var refusedLabel = i18n.New("refused", "被拒")

// failure reports whether e ends an action that has failed, and words that.
func failure(tl *timeline.Timeline, e *trace.Event) (labels []i18n.Text, fails bool) {
	switch {
	case e.Kind != trace.KindReturn:
	case e.Outcome == "not-acquired" && e.Act().Verb == "acquire":
		return []i18n.Text{i18n.New("gives up", "放弃")}, true
	case sentence.Unanswered(tl, e):
		return []i18n.Text{i18n.New("error", "出错")}, true
	case e.Outcome == "not-acquired":
		return []i18n.Text{refusedLabel}, true
	case e.Outcome == "deadlock":
		return []i18n.Text{i18n.New("rolled back", "被回滚")}, true
	case e.Outcome == "timeout" || e.Outcome == "busy" || e.Outcome == "conflict":
		return shortForms(e.Fact), true
	}
	return nil, false
}

// endsRound reports whether a reply is the last thing in its instant for a client that asks for a taken lock.
func endsRound(tl *timeline.Timeline, w *trace.World, e *trace.Event) bool {
	if a, ok := w.Actor(e.Actor); !ok || a.Asks == "" || len(tl.Tally(e.Step).Owners) == 0 {
		return false
	}
	for next := range eventsBetween(tl, e.Step+1, tl.Trace.StepBefore(e.At)) {
		if next.Actor == e.Actor {
			return false
		}
	}
	return true
}
