package truth

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/layout"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/internal/model/sentence"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

type sign struct {
	Style               string
	Lane, To, Step, End int
	Tone                string
	Forms               []i18n.Text
	Points              []layout.Point
}

// signsOf returns the signs of the page, and the incidents that only the terminal draws.
func signsOf(run *scene.Run) (signs []sign) {
	for _, s := range layout.Of(run).Signs {
		to := scene.None
		if slices.Contains([]string{"watch", "ghost", "renewal", "decisive"}, s.Style) {
			to = s.Points[len(s.Points)-1].Lane
		}
		signs = append(signs, sign{s.Style, s.Lane, to, s.Step, s.End, s.Tone, s.Forms, s.Points})
	}
	styles := map[scene.IncidentKind]string{
		scene.IncidentBlocked: "blocked", scene.IncidentExpiry: "expiry", scene.IncidentWake: "alarm",
		scene.IncidentOverdue: "works", scene.IncidentWrite: "request", scene.IncidentRequest: "request",
		scene.IncidentRenewal: "renewal", scene.IncidentFault: "struck", scene.IncidentRepair: "struck",
	}
	for _, in := range run.Incidents {
		if style := styles[in.Kind]; style != "" {
			signs = append(signs, sign{style, in.Lane, in.To, in.Step, in.Step, in.Tone, in.Labels, nil})
		}
	}
	return signs
}

// rules holds the condition under which a sign of each style is true, whatever its label says.
var rules = map[string]func(claim) bool{
	"waits": lasting(waits), "holds": lasting(undisputed), "read": lasting(reader), "write": lasting(writer),
	"wrong": lasting(mistaken), "badge": lasting(mistaken), "works": lasting(overdue), "lease": lasting(believes),
	"plan": onlyLabel, "blocked": claim.blocked, "alarm": onlyLabel, "woken": claim.woken, "waiting": onlyLabel,
	"underWay": lasting(isAddressed), "free": lasting(unowned), "gauge": claim.drains, "gaugeName": onlyLabel,
	"path": claim.travels, "lost": claim.isLost, "ghost": claim.missed, "watch": claim.watches,
	"renewal": claim.renews, "decisive": claim.decides, "rowName": onlyLabel, "topToken": onlyLabel,
	"crashed": inState(trace.StateCrashed), "paused": inState(trace.StatePaused), "transaction": executes("BEGIN"),
	"side": hasFact("group-partition"), "copy": onlyLabel, "gaugedCopy": onlyLabel,
	"promoted": hasFact("becomes-primary"), "token": lasting(believes), "refused": claim.turnedDown,
	"crash": enters(trace.StateCrashed), "struck": claim.faulted, "downtime": claim.faulted, "network": claim.faulted,
	"access": claim.ownEvent, "written": claim.hasMessage, "bracket": executes("BEGIN", "COMMIT", "ROLLBACK"),
	"statement": claim.hasMessage, "locking": claim.hasMessage, "firstHeld": claim.owns, "held": claim.owns,
	"lock": claim.owns, "action": onlyLabel, "expiry": claim.ownEvent, "request": claim.requested,
}

// labelRules holds the styles whose labels are names or values, and so are not among the wordings.
var labelRules = map[string]func(claim, string) bool{
	"plan": anyName, "gaugeName": anyName, "rowName": anyName, "free": anyName, "lock": anyName,
	"underWay": claim.namesRequest, "topToken": claim.namesTopToken, "copy": claim.namesCopy,
	"gaugedCopy": claim.namesCopy, "firstHeld": claim.namesHolds, "held": claim.namesHolds, "action": claim.namesAction,
}

func anyName(claim, string) bool { return true }

func unowned(w *trace.World, a *trace.ActorView) bool {
	for _, t := range w.Truth {
		if t.Owner != "" {
			return false
		}
	}
	return true
}

func isAddressed(w *trace.World, a *trace.ActorView) bool {
	return slices.ContainsFunc(w.InFlight, func(m trace.Message) bool { return m.To == a.Name })
}

func (c claim) namesRequest(label string) bool {
	name, _, _ := strings.Cut(label, " ")
	return slices.ContainsFunc(c.after(c.e).InFlight, func(m trace.Message) bool { return strings.HasPrefix(m.Text, name) })
}

func (c claim) namesAction(label string) bool {
	a := actor(c.after(c.e), c.name())
	return label == sentence.Script(a.Doing).En
}

func (c claim) namesTopToken(label string) bool {
	var top uint64
	for _, k := range c.after(c.e).KeysOf(c.name()) {
		top = max(top, k.Seen)
	}
	if w := c.e.Write; w != nil && !w.Accepted {
		return w.Token < top && label == fmt.Sprint(w.Token, " < ", top)
	}
	return label == fmt.Sprint(top) || label == "none" && top == 0
}

// listed returns the items of a label such as "A, B, C +2".
func listed(label string) []string {
	label, _, _ = strings.Cut(label, " +")
	return strings.Split(label, ", ")
}

func (c claim) namesCopy(label string) bool {
	return c.throughout(func(w *trace.World, a *trace.ActorView) bool {
		count := 0
		for id, h := range w.Holdings {
			if id.Store == a.Name {
				count += h.Count
			}
		}
		lacks := func(client string) bool { return holdsOn(w, a.Name, client) == 0 }
		return label == fmt.Sprint(count) || !slices.ContainsFunc(listed(label), lacks)
	})
}

func (c claim) namesHolds(label string) bool {
	w, held := c.after(c.e), []string{c.name() + "'s own mutex"}
	for _, s := range w.Sessions {
		if c.in(c.Lane, s.Actor) {
			held = append(held, s.Holds...)
		}
	}
	return !slices.ContainsFunc(listed(label), func(name string) bool {
		return !slices.Contains(held, name) && !c.anyIn(c.Lane, w.Tally(name).Owners)
	})
}
