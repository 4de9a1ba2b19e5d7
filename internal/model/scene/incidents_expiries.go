package scene

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// expiryIncidents returns the expiries, except those that follow one that has freed the lock already.
func expiryIncidents(x *index) (list []Incident) {
	for step, e := range x.events {
		matters := len(e.Holdings)+len(e.Sessions) > 0 || len(x.tl.Stores) == 1 && len(e.Changes) > 0
		if e.Kind == trace.KindExpire && !e.Aside && matters {
			in := incident(IncidentExpiry, ToneTruth, expiryLabel(e), i18n.New("expires", "到期"), i18n.New("ends", "到期"))
			list = append(list, in.at(step, x.laneOf(e.Actor)))
		}
	}
	return list
}

func expiryLabel(e *trace.Event) i18n.Text {
	if len(e.Sessions) > 0 {
		return clipf("%s's session expires", "%s 的会话到期", e.Sessions[0].Actor)
	}
	return i18n.New("expires", "到期")
}
