package scene

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// turnIncidents returns the events that change a story without being requests or faults.
func turnIncidents(x *index, lanes []Lane) (list []Incident) {
	for step, e := range x.events {
		list = append(list, sleepingOwner(x, lanes, step)...)
		lane, own := x.ownLane(e.Actor)
		if !own {
			continue
		}
		labels := turnLabels(x, e)
		if stopsInTime(x, &lanes[lane], step) {
			labels = []i18n.Text{i18n.New("own deadline: stops", "自己的期限到了：停手"), i18n.New("own deadline", "自己的期限")}
		}
		if labels != nil {
			list = append(list, incident(IncidentTurn, "", labels...).at(step, lane))
		}
	}
	return list
}

func turnLabels(x *index, e *trace.Event) []i18n.Text {
	if e.Kind == trace.KindReturn && e.Outcome == "failed" && e.Act().Verb != "do" { // its work has said so
		return []i18n.Text{i18n.New("work fails", "工作失败")}
	}
	switch e.Fact.ID() {
	case "save", "save-index":
		return []i18n.Text{i18n.New("snapshot", "快照")}
	case "closes-session":
		if verb := x.tl.Action(e.Step, e.Actor).Verb; verb == "acquire" || verb == "try" || verb == "release" {
			return nil // routine for a lock with a session per call
		}
		return []i18n.Text{i18n.New("closes its session", "关闭会话"), i18n.New("closes", "关闭")}
	case "reconnected":
		return []i18n.Text{i18n.New("back, same session", "重连，会话不变"), i18n.New("back", "重连")}
	}
	return nil
}

// stopsInTime reports whether a holder stops at its own deadline, while the store still lists it as the owner.
func stopsInTime(x *index, lane *Lane, step int) bool {
	e, until := x.events[step], lane.Until.At(step-1)
	if lane.Status.At(step-1) != StatusHolds || lane.Status.At(step) == StatusHolds || until == 0 ||
		until > x.at(step) {
		return false
	}
	settled := x.stepOf(x.tl.Trace.StepBefore(e.At))
	return lane.Status.At(settled) == "" && slices.Contains(x.tl.Tally(e.Step).Owners, e.Actor)
}

// sleepingOwner marks a client that owns the lock and still waits for it, when a rule's time is up at a step.
func sleepingOwner(x *index, lanes []Lane, step int) []Incident {
	e := x.events[step]
	owners := x.tl.Tally(e.Step).Owners
	if e.Fact.ID() != "bound-reached" || len(owners) != 1 {
		return nil
	}
	lane, own := x.ownLane(owners[0])
	if !own || lanes[lane].Status.At(step) != StatusWaits {
		return nil
	}
	return []Incident{incident(IncidentTurn, ToneWrong, i18n.New("still waits", "仍在等待")).at(step, lane)}
}

// errandIncidents says for how long the first client works while it has its row, if others wait for a pool.
func errandIncidents(x *index, r *Run) []Incident {
	if !r.hasRow(RowPool) || len(r.Lines) == 0 || len(r.Lines[0].Lane) < 2 {
		return nil
	}
	first := r.Lines[0].Lane[1]
	e := x.events[first.Step]
	work := x.tl.Action(e.Step, e.Peer).Options["work"]
	if work == "" {
		return nil
	}
	labels := []i18n.Text{clipf("%s under the lock", "持锁%s", script("work "+work)), script("work " + work)}
	return []Incident{incident(IncidentRequest, ToneQuiet, labels...).at(first.Step, first.Value)}
}
