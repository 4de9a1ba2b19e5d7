package runview

import (
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// paneMargin is the number of blank columns at a pane's two sides together.
const paneMargin = 2

// Draw draws the frame on an area of the view's size.
func (f *Frame) Draw(area cells.Area) {
	s, l := f.view, &f.layout
	s.drawHeader(l.header.Of(area))
	if s.Beside != nil {
		s.compare().draw(l.panes[PaneLanes].Of(area))
		return
	}
	s.drawIdle(l.idle.Of(area))
	s.drawHead(l.head.Of(area))
	s.drawRows(l.panes[PaneLanes].Of(area), f.rows())
	s.drawRuler(l.ruler.Of(area))
	s.drawCodeLine(l.codeLine.Of(area))
	putLines(l.command.Of(area), 0, s.commandLines(max(l.command.W, 1)))
	if l.enlarged {
		s.drawDetail(l.detail.Of(area))
	}
	for y := range l.side.H - 1 {
		area.Put(l.side.X, l.side.Y+y, s.Sign.Column, looks.Dim)
	}
	for p := PaneLanes + 1; p < NumPanes; p++ {
		if l.panes[p].H > 0 {
			f.drawPane(area, p)
		}
	}
	if r := l.yours; r.H > 0 {
		s.Heading(area.Sub(r.X, r.Y-1, r.W, 1), s.tr(yourVariants), s.More(0, r.H, len(s.Yours)), looks.Dim)
		for y, name := range s.Yours {
			r.Of(area).Put(1, y, s.choose(r.W-paneMargin, []string{s.Sign.Own + " " + name}), looks.Yours)
		}
	}
}

// rows returns the rows of the lanes.
func (f *Frame) rows() []row {
	s, height := f.view, f.Rect(PaneLanes).H
	return s.rows(height, s.Height >= tallScreen && !f.Enlarged() || s.Presenting && height >= presentedRows)
}

// drawPane draws a pane with its title above it. Below the run, the narration has no title,
// and a bar in its margin shows that it has the focus.
func (f *Frame) drawPane(area cells.Area, p Pane) {
	s, r := f.view, f.Rect(p)
	c := s.pane(p, r.W-paneMargin, r.H)
	by, look := 0, looks.Dim
	if p == s.Focus {
		by, look = s.Scroll, looks.Accent|cells.Bold
		c.title = s.Sign.Selected + " " + c.title
	}
	top, lines := c.scrolled(by, r.H)
	putLines(r.Of(area), 1, lines)
	more := s.More(top, len(lines), len(c.lines))
	if p != PaneNarration || f.Enlarged() {
		if p == PaneCode && p != s.Focus {
			more = ""
		}
		s.Heading(area.Sub(r.X, r.Y-1, r.W, 1), c.title, more, look)
		return
	}
	area.Put(r.X+r.W-1, r.Y, s.More(top, 0, 0), looks.Accent)
	area.Put(r.X+r.W-1, r.Y+r.H-1, s.More(0, top+len(lines), len(c.lines)), looks.Accent)
	for y := 0; p == s.Focus && y < len(lines); y++ {
		area.Put(r.X, r.Y+y, s.Sign.Quote, look)
	}
}

func putLines(a cells.Area, x int, lines []cells.Line) {
	for y, l := range lines {
		a.PutLine(x, y, l)
	}
}
