package layout

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

var requestStyles = map[scene.IncidentKind]Style{
	scene.IncidentDecisive: StyleDecisive,
	scene.IncidentWrite:    StyleChange,
	scene.IncidentRequest:  StyleRequest,
	scene.IncidentDenied:   StyleDenied,
	scene.IncidentRenewal:  StyleRenewal,
}

// addRequests adds the requests that the story needs. Of a crowd, it keeps only the decisive ones.
func (p planner) addRequests() {
	for _, in := range p.run.Incidents {
		toldOnLine := in.Told && p.run.Lines != nil
		switch style := requestStyles[in.Kind]; {
		case style == "", p.run.RoleOf(in.Lane) == scene.RoleCrowd && style != StyleDecisive:
		case style == StyleRenewal && p.run.Gauges == nil && hasState(p.run) && !toldOnLine:
			// The story is in the rows.
		case in.To == scene.None && style == StyleRenewal:
			p.addIncident(StyleRenewed, in)
		case in.To == scene.None:
			p.addIncident(StyleRemark, in).Routine = p.Wordy && (!in.Told && len(p.run.Lines) == 0 || p.hasResource())
		case p.comesByPath(in):
			if s := p.addIncident(StyleArrival, in); !tellsStory(p.run, in) {
				s.Rank = traits[style].rank
			} else if at := p.landing(in.Step, in.To); p.Wordy && p.run.RoleOf(in.To) == trace.RoleStore {
				from := at
				from.DY -= aside
				s.Points = []Point{from, at}
			}
		default:
			s := p.addIncident(style, in)
			s.Points, s.Routine = p.arrowOf(in), p.isRoutine(in)
		}
	}
}

// isRoutine reports whether an incident prepares the first grant, is a write before the trouble begins, or
// is a holder's renewal in a story that is about something else.
func (p planner) isRoutine(in scene.Incident) bool {
	if prepares(p.run, in) {
		return p.Wordy
	}
	if in.Kind == scene.IncidentWrite && p.Wordy && len(p.run.Paths) > 0 && !p.run.Paths[0].Lost {
		return in.Step < p.run.Paths[0].Step
	}
	if in.Kind != scene.IncidentRenewal || p.run.Lanes[in.Lane].Status.At(in.Step) == "" {
		return false
	}
	if p.run.Gauges == nil || p.run.Gauges[0].Session {
		return true
	}
	return !in.Told && p.run.Lines != nil && p.run.Lines[0].Lane.At(p.run.Gauges[0].Leases[0].Step) != in.Lane
}

// comesByPath reports whether a request has been slow, so that a path shows it.
func (p planner) comesByPath(in scene.Incident) bool {
	return slices.ContainsFunc(p.run.Paths, func(path scene.Path) bool {
		return path.Arrives == in.Step && path.To == in.To
	})
}

// arrowOf returns the points of a request to a store that should stand out from the other messages, or nil.
func (p planner) arrowOf(in scene.Incident) []Point {
	from := p.point(in.Step, in.Lane, Row{Edge: 1})
	switch server := p.run.Steps[in.Step].Lane; {
	case p.run.RoleOf(server) != trace.RoleStore:
	case in.Kind == scene.IncidentWrite && p.Tagged:
	case in.Kind != scene.IncidentDecisive:
		return []Point{from, p.landing(in.Step, server)}
	case !p.Tagged && p.departure(in.Step) > 0:
		from.At = p.run.Steps[p.departure(in.Step)].At
		return []Point{from, p.point(in.Step, server, Row{Edge: -1})}
	}
	return nil
}

// Passing returns the message that leaves or is executed in a step, for a painter that shows it only
// during that step. It reports false if there is none, or another sign shows it.
func (f *Figure) Passing(step int) (Sign, bool) {
	s := f.Scene.Steps[step]
	sign := Sign{
		Style: StyleLeaving,
		Rank:  RankMinor,
		Lane:  s.Lane,
		To:    s.Peer,
		Step:  step,
		End:   step,
		Steps: []int{step},
	}
	if s.Kind == trace.KindExec {
		sign.Style, sign.Lane, sign.To = StyleRequest, s.Peer, s.Lane
	} else if s.Flight == 0 {
		return Sign{}, false
	}
	if s.Lane == scene.None || s.Peer == scene.None || s.Request == nil || f.Scene.InCrowd(s) {
		return Sign{}, false
	}
	if f.Wordy && slices.ContainsFunc(f.Scene.Stops, func(stop scene.Stop) bool { return stop.Step == step }) {
		return Sign{}, false // if it mattered, it would have a sign that stays
	}
	for _, path := range f.Scene.Paths {
		if path.From == sign.Lane && (path.Step == step || path.Arrives == step) {
			return Sign{}, false
		}
	}
	if !s.Request.Name.IsZero() {
		sign.Forms = []i18n.Text{s.Request.Name}
	}
	return sign, true
}

func (p planner) hasResource() bool {
	return slices.ContainsFunc(p.run.Lanes, func(l scene.Lane) bool { return l.Role == trace.RoleResource })
}
