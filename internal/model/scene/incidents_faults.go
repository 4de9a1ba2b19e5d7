package scene

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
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
					long, brief := clipf("cut off: side %d", "分区：第 %d 侧", side), clipf("side %d", "%d 侧", side)
					list = append(list, incident(IncidentFault, ToneFault, long, brief).at(step, i))
				}
			}
		case e.Kind == trace.KindFault || slices.Contains(restarts, id):
			if lane == None || id == "group-heal" {
				lane = x.home
			}
			list = append(list, fault(e).at(step, lane))
		case e.State == trace.StateCrashed:
			list = append(list, incident(IncidentCrash, ToneFault, i18n.New("crash", "崩溃")).at(step, lane))
		case e.State == trace.StateExited && slices.Contains(x.tl.Tally(e.Step).Owners, e.Actor):
			list = append(list, incident(IncidentExit, ToneQuiet, i18n.New("exits", "退出")).at(step, lane))
		case id == "becomes-primary" && lane != None:
			list = append(list, promotion(x.tl, e, lanes[lane].Has.At(step).IsZero()).at(step, lane))
		}
	}
	return list
}

func fault(e *trace.Event) Incident {
	switch e.Fact.ID() {
	case "restart-empty", "restart-empty-index":
		return incident(IncidentFault, ToneFault, i18n.New("restarts, empty", "重启，数据全无"), i18n.New("empty", "清空重启"))
	case "restart": // with all its data
		return incident(IncidentRepair, ToneFault, shortForms(e.Fact)...)
	case "restart-snapshot":
		return incident(IncidentFault, ToneFault, i18n.New("restarts from a snapshot", "从快照重启"), i18n.New("restart", "重启"))
	case "vanish":
		return incident(IncidentCrash, ToneFault, i18n.New("machine vanishes", "机器消失"), i18n.New("vanishes", "消失"))
	case "group-heal":
		return incident(IncidentRepair, ToneFault, i18n.New("network is whole", "网络恢复"), i18n.New("healed", "恢复"))
	case "heal":
		return incident(IncidentRepair, ToneFault, i18n.New("link is back", "连接恢复"), i18n.New("back", "恢复"))
	}
	labels := shortForms(e.Fact)
	if labels == nil {
		labels = []i18n.Text{phrase(e.Fact, e.Text), i18n.New("fault", "故障")}
	}
	switch e.State {
	case trace.StateCrashed:
		return incident(IncidentCrash, ToneFault, labels...)
	case trace.StatePaused:
		return incident(IncidentPause, ToneFault, labels[0], i18n.New("paused", "暂停"))
	}
	return incident(IncidentFault, ToneFault, labels...)
}

// promotion says whether the new primary lacks a key that a client counts on.
func promotion(tl *timeline.Timeline, e *trace.Event, empty bool) Incident {
	labels := []i18n.Text{i18n.New("promoted", "升为主节点"), i18n.New("promoted", "升为主")}
	w := tl.Trace.At(e.Step)
	if believers := w.Believers(tl.Header.Lock); len(believers) > 0 && empty {
		labels = slices.Insert(labels, 0,
			clipf("promoted, without %s's key", "升为主节点，没有 %s 的键", who(believers)),
			i18n.New("promoted, empty", "升为主，没有键"))
	}
	return incident(IncidentPromotion, ToneFault, labels...)
}
