// Package layout decides how a scene is laid out: its time scale, what is folded, whether it is
// busy, and which signs and labels it shows. The terminal, the page and the SVG only place the result at
// their own width.
//
// The terminal, which has whole cells and draws no messages, reads a [Scale], [Ticks] and
// [Incidents]. The page and the SVG read a [Figure], which is made from the same scale and ticks.
//
// To add a sign to both, give it a row in [Styles] and add it to the figure in [Of].
package layout

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

const (
	mostCalmLanes = 8  // a figure with more is busy
	mostStrands   = 5  // more lines side by side would be hairlines, so they overlap
	leap          = 20 // ms
	leastWedge    = 3  // clients of a crowd that are woken at once
)

// Figure is the layout of a run for a painter with pixels. It covers all steps, and the painter
// leaves out what lies after the step that it draws.
type Figure struct {
	Heights []float64 `json:"heights"` // by lane, relative to each other
	Busy    bool      `json:"busy"`    // it has many lanes, so earlier messages are faint and replies are left out
	Tagged  bool      `json:"tagged"`  // labels name its SQL statements, which should all stay in view
	Strands int       `json:"strands"` // the number of lines that run side by side, at least 1
	Dashed  []bool    `json:"dashed"`  // by line: it belongs to every second lock

	Gaps  []float64            `json:"gaps"`  // see [Scale.Gaps]
	Leap  float64              `json:"leap"`  // the axis shows a fold in a gap of at least so many ms
	Ticks []int                `json:"ticks"` // see [Ticks]
	Cause scene.Track[float64] `json:"cause"` // the time of the latest fault, or else expiry, which should stay in view

	// Current lists, by step, the messages to highlight. Each is given as the number of steps since it left.
	Current  [][]int           `json:"current"`
	Fleeting scene.Track[bool] `json:"fleeting"` // by the step at which a message leaves: it is drawn only while current
	Wedges   scene.Track[int]  `json:"wedges"`   // the size of a mass wake-up, or 0
	Commands []Command         `json:"commands"` // where they collide, the current step wins, and then the earlier in this list
	Signs    []Sign            `json:"signs"`    // where labels of one [Turn] collide, the earlier wins
}

// planner holds what is needed only while a figure is laid out.
type planner struct {
	*Figure
	run *scene.Run
}

// Of returns the layout of a run.
func Of(run *scene.Run) *Figure {
	p := newPlanner(run)
	p.Gaps, p.Leap, p.Ticks = ScaleOf(run).Gaps(), leap, Ticks(run)
	p.addCause()
	p.addCommands(false)
	p.addPlans()
	p.addWaits()
	p.addBeliefs()
	p.addCrowd()
	p.addStates()
	p.addIncidents()
	p.addCopies()
	p.addHolds()
	p.addDelays()
	p.addTags()
	p.addMessages()
	p.addLockName()
	p.addActions()
	return p.Figure
}

// Steady returns the layout of a run for a slider, which draws it only at one step. It has no axis
// and no messages, lists only the commands that move a lock, and explains its signs in place of a legend.
func Steady(run *scene.Run, step int) *Figure {
	p := newPlanner(run)
	p.addCommands(true)
	p.addBeliefs()
	p.addCrowd()
	p.addStates()
	p.addIncidents()
	p.addCopies()
	p.explainMistakes()
	p.addDelays()
	p.addTags()
	p.explainLock()
	p.Commands = slices.DeleteFunc(p.Commands, func(c Command) bool { return c.Step > step })
	// A slider has no room right of now, where the labels of the present go.
	p.Signs = slices.DeleteFunc(p.Signs, func(s Sign) bool {
		spots := Styles[s.Style].Spots
		return s.Step > step || len(spots) > 0 && spots[0].Open
	})
	return p.Figure
}

func newPlanner(run *scene.Run) planner {
	p := planner{&Figure{Busy: len(run.Lanes) > mostCalmLanes, Tagged: tagged(run), Strands: 1}, run}
	p.addHeights()
	if n := len(run.Lines); n > 1 && n <= mostStrands && !run.Lines[0].Own {
		p.Strands = n
	}
	locks := 0
	for _, line := range run.Lines {
		if !line.Name.IsZero() {
			locks++
		}
		p.Dashed = append(p.Dashed, p.Strands > 1 && locks%2 == 0)
	}
	if run.Crowd != nil {
		for _, c := range run.Crowd.Woken {
			if c.Value < leastWedge || run.Home == scene.None {
				c.Value = 0
			}
			p.Wedges.Set(c.Step, c.Value)
		}
	}
	return p
}

func tagged(run *scene.Run) bool {
	return slices.ContainsFunc(run.Lanes, func(l scene.Lane) bool { return len(l.Transaction) > 0 })
}

func (p planner) addHeights() {
	heights := map[trace.Role]float64{
		trace.RoleClient: 1, scene.RoleCrowd: 1.7, scene.RoleFree: 0.62,
		trace.RoleStore: 0.56, trace.RoleMonitor: 0.5, trace.RoleResource: 0.6,
	}
	switch {
	case p.Tagged:
		heights[trace.RoleClient] = 1.4 // for the statements below its bar
	case p.run.RoleOf(p.run.Home) == trace.RoleStore:
		heights[trace.RoleStore] = 0.9 // for the name of the lock
	}
	p.Heights = slicex.Map(p.run.Lanes, func(l scene.Lane) float64 { return heights[l.Role] })
}

func (p planner) addCause() {
	faulted := false
	for i, s := range p.run.Steps {
		faulted = faulted || s.Kind == trace.KindFault
		if s.Kind == trace.KindFault || s.Kind == trace.KindExpire && !faulted && !s.Short.IsZero() {
			p.Cause.Set(i, s.At)
		}
	}
}

// Ticks returns the steps whose times an axis should name, the most important first: the start,
// the failures and the stops.
func Ticks(run *scene.Run) []int {
	failures := slicex.Map(run.Violations, func(v scene.Violation) int { return v.Step })
	stops := slicex.Map(run.Stops, func(s scene.Stop) int { return s.Step })
	return slices.Concat([]int{0}, failures, stops)
}
