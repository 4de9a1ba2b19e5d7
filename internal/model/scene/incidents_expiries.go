package scene

import (
	"cmp"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// expiryIncidents returns the expiries, except those that follow one that has freed the lock already.
func expiryIncidents(x *index, gauges []Gauge) (list []Incident) {
	for step, e := range x.events {
		matters := len(e.Holdings)+len(e.Sessions) > 0 || len(x.tl.Stores) == 1 && len(e.Changes) > 0
		ends := e.Kind == trace.KindExpire || e.Fact.ID() == "session-ended"
		if ends && !e.Aside && matters {
			labels := append(silenceLabels(x, gauges, step), endLabels(e, x.clients.tenure)...)
			in := incident(IncidentExpiry, ToneTruth, labels...)
			list = append(list, in.at(step, x.laneOf(e.Actor)))
		}
	}
	return list
}

// endLabels say what an event of KindExpire ends, and why; noun is the run's tenure. They name the
// owner of a session, and of a lease whose end the lock's line does not show.
func endLabels(e *trace.Event, noun i18n.Text) []i18n.Text {
	end := firstEnd(e)
	if len(e.Sessions) > 0 {
		end.Owner, noun = cmp.Or(end.Owner, e.Sessions[0].Actor), sessionNoun
	}
	whose := clipf("%s's %s", "%s 的%s", end.Owner, noun)
	if end.Owner == "" {
		whose = clipf("the %s", "%s", noun)
	}
	brief, ends := endWord(e), i18n.New("ends", "结束")
	switch end.Cause {
	case trace.CauseExpired:
		if len(e.Sessions) == 0 && (len(e.Holdings) > 0 || end.Object != trace.ObjectSession) {
			return []i18n.Text{brief, ends}
		}
		return []i18n.Text{clipf("%s expires", "%s到期", whose), brief, ends}
	case trace.CauseRevoked:
		if noun == sessionNoun { // only leases are said to be revoked
			return []i18n.Text{clipf("%s ends early", "%s提前结束", whose), brief, ends}
		}
		return []i18n.Text{clipf("%s is revoked", "%s被撤销", whose), brief, ends}
	case trace.CauseDisconnected:
		return []i18n.Text{clipf("%s's connection closes", "%s 的连接断开", end.Owner), i18n.New("closed", "断开")}
	case trace.CauseLapsed:
		return []i18n.Text{brief, ends}
	}
	return []i18n.Text{clipf("%s ends", "%s结束", whose), ends}
}

// endWord says in brief why an event of KindExpire ends something.
func endWord(e *trace.Event) i18n.Text {
	switch firstEnd(e).Cause {
	case trace.CauseExpired:
		return i18n.New("expires", "到期")
	case trace.CauseRevoked:
		return i18n.New("ends early", "提前结束")
	case trace.CauseLapsed:
		return i18n.New("lease ends", "租约到期")
	}
	return i18n.New("ends", "结束")
}

// firstEnd returns the end from which an event's other ends follow, or the zero value.
func firstEnd(e *trace.Event) trace.End {
	if len(e.Ends) == 0 {
		return trace.End{}
	}
	return e.Ends[0]
}
