package scene

import (
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Ghost is what did not happen: a request that a crash has prevented, or the rest of the way of a
// copy that is lost. Recordings without [trace.Event.Missed] have none.
type Ghost struct {
	Step int   `json:"step"` // of the crash or the loss; all of the ghost appears then
	From int   `json:"from"` // a lane
	To   []int `json:"to"`   // one lane for a request, and for a copy each replica that misses it
	// Due is the time at which a copy would have arrived, which need not be that of any step. For
	// a request it is the time of Step.
	Due    float64     `json:"due"`
	Labels []i18n.Text `json:"labels"` // longest first
}

// addGhosts adds the ghosts, and the paths of the copies. It leaves out copies that change no owner.
func (b *builder) addGhosts() {
	for step, s := range b.Steps {
		if s.Lane == None || s.Lane == b.crowd || s.Kind == KindEnd {
			continue
		}
		e, g := b.timeline.Trace.Event(s.Event), Ghost{Step: step, From: s.Lane, Due: s.At}
		for _, m := range e.Missed {
			if to := b.laneOf(m.Peer); to != None && to != s.Lane {
				g.To, g.Due = append(g.To, to), max(g.Due, millis(m.Due))
			}
		}
		switch {
		case g.To == nil:
			continue
		case e.Missed[0].Command != nil:
			g.Labels = unsentLabels(e.Missed[0].Command)
		case len(e.Holdings) == 0:
			continue
		default:
			g.Step, g.Labels = b.lossOfCopy(step, g.Due), []i18n.Text{i18n.New("never arrives", "永远到不了"), i18n.New("lost", "丢失")}
			b.Paths = append(b.Paths, Path{step, g.Step, g.From, g.To[0], true, true, copyLabels(e.Holdings[0])})
		}
		b.Ghosts = append(b.Ghosts, g)
	}
	slices.SortStableFunc(b.Paths, func(x, y Path) int { return x.Step - y.Step })
	slices.SortStableFunc(b.Ghosts, func(x, y Ghost) int { return x.Step - y.Step })
}

// lossOfCopy returns the first fault that strikes a server or the network while a copy is under way.
// Without one, the way was blocked when the copy left.
func (b *builder) lossOfCopy(left int, due float64) (step int) {
	for i := left + 1; i < len(b.Steps) && b.Steps[i].At <= due; i++ {
		if s := b.Steps[i]; s.Kind == trace.KindFault && b.RoleOf(s.Lane) != trace.RoleClient {
			return i
		}
	}
	return left
}

// unsentLabels names a request with its number, if it has only that and a key: "EXPIRE 30".
func unsentLabels(c *trace.Command) []i18n.Text {
	name := strings.TrimSuffix(c.Name, ".lua")
	if len(c.Args) == 2 {
		if _, err := strconv.Atoi(c.Args[1]); err == nil {
			name += " " + c.Args[1]
		}
	}
	return []i18n.Text{clipf("%s: never sent", "%s：没能发出", name), i18n.New("never sent", "没能发出")}
}

func copyLabels(h trace.Holding) []i18n.Text {
	short := i18n.New("copy", "复制")
	if len(h.Owners) == 0 {
		return []i18n.Text{i18n.New("copy of the release", "复制这次释放"), short}
	}
	return []i18n.Text{clipf("copy of %s's key", "复制 %s 的键", who(h.Owners)), clipf("copy of %s", "复制 %s", who(h.Owners)), short}
}
