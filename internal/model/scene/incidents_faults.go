package scene

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// restarts are the facts with which a server starts again.
var restarts = []string{
	"restart", "restart-empty", "restart-log", "restart-snapshot", "restart-index", "restart-empty-index",
}

// faultIncidents returns faults and their repairs, promotions, and the exits of owners.
func faultIncidents(x *index, lanes []Lane) (list []Incident) {
	for step, e := range x.events {
		lane := x.laneOf(e.Actor)
		switch id := e.Fact.ID(); {
		case id == "group-partition":
			for i := range lanes {
				if side := lanes[i].Side.At(step); side > 0 {
					list = append(list, incident(IncidentFault, ToneFault, label("side", side)).at(step, i))
				}
			}
		case e.Kind == trace.KindFault || slices.Contains(restarts, id):
			if lane == None || id == "group-heal" {
				lane = x.home
			}
			list = append(list, fault(e).at(step, lane))
		case e.State == trace.StateCrashed:
			list = append(list, incident(IncidentCrash, ToneFault, label("crash")).at(step, lane))
		case e.State == trace.StateExited && slices.Contains(x.tl.Tally(e.Step).Owners, e.Actor):
			list = append(list, incident(IncidentExit, ToneQuiet, label("exits")).at(step, lane))
		case id == "becomes-primary" && lane != None:
			list = append(list, promotion(x.tl, e, lanes[lane].Has.At(step).IsZero()).at(step, lane))
		}
	}
	return list
}

func fault(e *trace.Event) Incident {
	switch id := e.Fact.ID(); {
	case id == "restart-empty", id == "restart-empty-index":
		return incident(IncidentFault, ToneFault, label("restarts-empty"))
	case id == "restart": // with all its data
		return incident(IncidentRepair, ToneFault, factLabel(e))
	case id == "restart-snapshot":
		return incident(IncidentFault, ToneFault, label("restarts-old"))
	case id == "vanish":
		return incident(IncidentCrash, ToneFault, label("vanishes"))
	case id == "group-heal":
		return incident(IncidentRepair, ToneFault, label("network-is-whole"))
	case id == "heal":
		return incident(IncidentRepair, ToneFault, label("link-is-back"))
	case e.State == trace.StateCrashed:
		return incident(IncidentCrash, ToneFault, factLabel(e))
	case e.State == trace.StatePaused:
		return incident(IncidentPause, ToneFault, factLabel(e))
	}
	return incident(IncidentFault, ToneFault, factLabel(e))
}

// promotion says whether the new primary lacks a key that a client counts on.
func promotion(tl *timeline.Timeline, e *trace.Event, empty bool) Incident {
	w := tl.Trace.At(e.Step)
	if believers := w.Believers(tl.Header.Lock); len(believers) > 0 && empty {
		return incident(IncidentPromotion, ToneFault, label("promoted-empty", who(believers)))
	}
	return incident(IncidentPromotion, ToneFault, label("promoted"))
}
