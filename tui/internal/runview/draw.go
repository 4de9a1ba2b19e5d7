package runview

import (
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// paneMargin is the number of blank columns at a pane's two sides together.
const paneMargin = 2

// Draw draws the frame on an area of the view's size.
func (f *Frame) Draw(area cells.Area) {
	s, l := f.scene, &f.layout
	s.drawHeader(l.header.Of(area))
	for _, y := range l.rules {
		area.Fill(0, y, l.width, s.Sign.Rule, looks.Dim)
	}
	if r := l.panes[PaneLanes]; r.H > 0 {
		v := s.laneView(r.W)
		v.drawHead(l.head.Of(area))
		v.drawRows(r.Of(area))
		s.drawBelief(l.belief.Of(area), l.panes[PaneCounters].H == 0)
	}
	s.drawDetail(l.detail.Of(area))
	for p := PaneLanes + 1; p < NumPanes; p++ {
		if r := l.panes[p]; r.H > 0 {
			s.drawPane(area, p, r)
		}
	}
}

// drawPane draws a pane with its title in the rule above it.
func (s *scene) drawPane(area cells.Area, f Pane, r cells.Rect) {
	c := s.pane(f, r.W-paneMargin, r.H)
	by := 0
	if f == s.Focus {
		by = s.Scroll
	}
	top, lines := c.scrolled(by, r.H)
	for y, l := range lines {
		r.Of(area).Sub(1, y, r.W-1, 1).PutLine(0, 0, l)
	}
	if r.X > 0 {
		for y := range r.H {
			area.Put(r.X-1, r.Y+y, s.Sign.Column, looks.Dim)
		}
	}
	s.drawTitle(area.Sub(r.X, r.Y-1, r.W, 1), f, c.title, s.More(top, len(lines), len(c.lines)))
}

// drawTitle writes a pane's title, in reverse video if the pane has the focus.
func (s *scene) drawTitle(a cells.Area, f Pane, text, more string) {
	look := looks.Title
	if f == s.Focus {
		look = looks.Title | cells.Reverse
	}
	a.Put(1, 0, " "+s.Fit(text, a.Width()-5-cells.Width(more))+" ", look)
	if more != "" {
		a.Put(a.Width()-cells.Width(more)-2, 0, " "+more+" ", looks.Accent)
	}
}
