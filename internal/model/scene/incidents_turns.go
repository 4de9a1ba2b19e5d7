package scene

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// turnIncidents returns the events that change a story without being requests or faults.
func turnIncidents(x *index, lanes []Lane) (list []Incident) {
	for step, e := range x.events {
		lane, own := x.ownLane(e.Actor)
		if !own {
			continue
		}
		labels := turnLabels(e)
		if stopsInTime(x, &lanes[lane], step) {
			labels = []i18n.Text{i18n.New("own deadline: stops", "自己的期限到了：停手"), i18n.New("own deadline", "自己的期限")}
		}
		if labels != nil {
			list = append(list, incident(IncidentTurn, "", labels...).at(step, lane))
		}
	}
	return list
}

func turnLabels(e *trace.Event) []i18n.Text {
	if e.Kind == trace.KindReturn && e.Outcome == "failed" && e.Act().Verb != "do" { // its work has said so
		return []i18n.Text{i18n.New("work fails", "工作失败")}
	}
	switch e.Fact.ID() {
	case "save", "save-index":
		return []i18n.Text{i18n.New("snapshot", "快照")}
	case "closes-session":
		return []i18n.Text{i18n.New("closes its session", "关闭会话"), i18n.New("closes", "关闭")}
	case "reconnected":
		return []i18n.Text{i18n.New("back, same session", "重连，会话不变"), i18n.New("back", "重连")}
	}
	return nil
}

// stopsInTime reports whether a holder stops at its own deadline, while the store still lists it as the owner.
func stopsInTime(x *index, lane *Lane, step int) bool {
	e, until := x.events[step], lane.Until.At(step-1)
	if lane.Status.At(step-1) != StatusHolds || lane.Status.At(step) == StatusHolds || until == 0 || until > x.at(step) {
		return false
	}
	settled := x.stepOf(x.tl.Trace.StepBefore(e.At))
	return lane.Status.At(settled) == "" && slices.Contains(x.tl.Tally(e.Step).Owners, e.Actor)
}
