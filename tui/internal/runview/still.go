package runview

import (
	"fmt"

	"github.com/lockstep-sim/lockstep/tui/internal/cells"
)

// Still returns the lanes alone as unstyled text, with every row up to the cursor.
func (v View) Still() (string, error) {
	const head = 3 // rows
	v.HideFuture = true
	s := newStepView(v)
	if s.step > maxScanned {
		return "", fmt.Errorf("%d steps are too many to draw; the limit is %d", s.step, maxScanned)
	}
	rows := s.rows(2*s.step+1, false) // each step may bring a row of names
	c := v.Canvas(v.Width, head+len(rows))
	s.drawHead(c.Area().Sub(0, 0, v.Width, head))
	s.drawRows(c.Area().Sub(0, head, v.Width, len(rows)), rows)
	return c.String(func(cells.Look) string { return "" }), nil
}
