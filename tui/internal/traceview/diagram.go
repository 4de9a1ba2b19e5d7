package traceview

import (
	"fmt"

	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
)

// Heights of the diagram, in rows.
const (
	fullHead   = 3
	airyHeight = 11 // from which the head shows the leases
	tallHeight = 22 // from which a silence gets an empty row
)

// Draw draws the message diagram. It returns the step that each row of the area shows, or 0.
func (v View) Draw(a cells.Area) (steps []int) {
	s, top, end := newStepView(v), fullHead-1, a.Height()
	if a.Height() >= airyHeight {
		s.drawOtherServers(a.Row(0))
		s.drawHead(a.Sub(0, 1, a.Width(), fullHead))
		top, end = fullHead+1, end-1
	} else {
		s.drawHead(a.Sub(0, 0, a.Width(), top))
	}
	rows := s.rows(end-top, a.Height() >= tallHeight)
	s.drawRows(a.Sub(0, top, a.Width(), end-top), rows)
	steps = make([]int, a.Height())
	for y, r := range rows {
		if !r.space {
			steps[top+y] = r.step
		}
	}
	return steps
}

// Still returns the diagram as unstyled text, with every row up to the step.
func (v View) Still() (string, error) {
	if v.Step > maxScanned {
		return "", fmt.Errorf("%d steps are too many to draw; the limit is %d", v.Step, maxScanned)
	}
	s := newStepView(v)
	rows := s.rows(v.Step+1, false)
	c := v.Canvas(v.Width, fullHead+len(rows))
	s.drawHead(c.Area().Sub(0, 0, v.Width, fullHead))
	s.drawRows(c.Area().Sub(0, fullHead, v.Width, len(rows)), rows)
	return c.String(func(cells.Look) string { return "" }), nil
}

// Crowded reports whether some actors share a lane or have none.
func (v View) Crowded() bool {
	plan := v.lanePlan()
	for actor := range plan.of {
		if !plan.hidden && !plan.hasOwnLane(actor) {
			return true
		}
	}
	return false
}

// ShiftLanes returns the FirstLane that gives a lane to the next (direction > 0) or previous
// actor without one, and that actor's name. Clients come before stores and resources, and
// the usual lanes follow the last. A positive nth goes to that client instead. ok is false
// if every actor has a lane.
func (v View) ShiftLanes(direction, nth int) (first int, name string, ok bool) {
	order := v.Run.actorsByRole()
	if len(order) == 0 || v.FirstLane == 0 && !v.Crowded() {
		return 0, "", false
	}
	first = min(v.FirstLane, len(order)) + direction
	for first > 0 && first < len(order) && v.lanePlan().hasOwnLane(order[first]) {
		first += direction
	}
	if nth > 0 {
		first = min(nth, len(v.Run.withRole(trace.RoleClient))) - 1
	}
	if first < 0 || first >= len(order) {
		first = 0
	}
	return first, v.Run.name(order[first]), true
}
