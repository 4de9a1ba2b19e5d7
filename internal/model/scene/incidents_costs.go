package scene

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// costIncidents says how waiters learn of a release, in a run about costs.
func costIncidents(x *index, about topic, past *history) []Incident {
	if about.kind != "cost" {
		return nil
	}
	return slices.Concat(idleIncidents(x), busiestRelease(x, past), timerIncidents(x))
}

// idleIncidents says for how long the lock has been free before the first waiter gets it.
func idleIncidents(x *index) []Incident {
	freed := 0
	for step, now := range x.replay() {
		e := x.events[step]
		switch {
		case len(x.tl.OwnerChanges(e.Step)) == 0:
		case len(x.tl.Tally(e.Step).Owners) == 0:
			if freed = 0; len(now.world.Waiters()) > 0 {
				freed = step
			}
		case freed > 0 && x.at(step) > x.at(freed):
			length := Rounded(x.at(step) - x.at(freed))
			idle := incident(IncidentIdle, ToneTruth, clipf("free for %s", "空闲 %s", length), Plain(length))
			return []Incident{idle.at(step, x.home)}
		}
	}
	return nil
}

// busiestRelease counts the waiters that the release with the most of them wakes.
func busiestRelease(x *index, past *history) (list []Incident) {
	most := 1
	for step, now := range x.replay() {
		e, waiters := x.events[step], len(now.world.Waiters())
		if waiters <= most || e.Request().Purpose != trace.PurposeRelease || len(x.tl.OwnerChanges(e.Step)) == 0 {
			continue
		}
		heard := past.Trace.StepBefore(e.At + fastestMessage(x.tl))
		label := clipf("release wakes %d of %d", "释放唤醒 %d/%d 个", past.Counts(heard).Woken-past.Counts(e.Step).Woken, waiters)
		labels := []i18n.Text{label}
		if now.blocked[now.world.Waiters()[waiters-1]] {
			labels = slices.Insert(labels, 0, clipf("%d wait in the server: no wake-ups", "%d 个在服务器里等：无需唤醒", waiters))
		}
		most, list = waiters, []Incident{incident(IncidentTurn, "", labels...).atRequest(x, step)}
	}
	return list
}

// timerIncidents marks the next attempt of a waiter whose notification was lost.
func timerIncidents(x *index) (list []Incident) {
	missed := map[string]bool{}
	for step, e := range x.events {
		switch {
		case e.Kind == trace.KindPush && x.tl.Leg(e.Step).Lost:
			missed[e.Peer] = true
		case e.Wake:
			delete(missed, e.Actor)
		case missed[e.Actor] && e.Kind == trace.KindSend && e.Request().Purpose == trace.PurposeTake:
			delete(missed, e.Actor)
			labels := []i18n.Text{i18n.New("own timer: tries again", "定时器到点：重试"), i18n.New("own timer", "定时器")}
			list = append(list, incident(IncidentTurn, "", labels...).at(step, x.laneOf(e.Actor)))
		}
	}
	return list
}
