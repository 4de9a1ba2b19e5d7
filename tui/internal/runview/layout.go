package runview

import "github.com/lockstep-sim/lockstep/tui/internal/cells"

// Sizes of the screen, in cells, from which the layout changes.
const (
	laneScreen  = 80  // columns: lanes instead of sentences
	wideScreen  = 160 // columns: a column with the details
	usualScreen = 24  // rows: empty rows between the parts
	codeScreen  = 18  // rows: the line of code
	tallScreen  = 34  // rows: a pane with details, and space between the steps
)

// leastRun is the number of rows that a panel leaves to the run, with the header.
const leastRun = 5

// Pane is a part of the frame that can have the focus.
type Pane int

// The panes in focus order, and their number.
const (
	PaneLanes Pane = iota
	PaneNarration
	PaneStore
	PaneInvariants
	PaneCode
	PaneCounters
	NumPanes
)

// layout positions the parts of a frame. Parts that are not shown have no height.
type layout struct {
	header, idle, head cells.Rect
	ruler, codeLine    cells.Rect
	detail             cells.Rect // the step as recorded, below an enlarged pane
	side, yours        cells.Rect // the column of a wide screen, and its last part
	panel              cells.Rect
	command            cells.Rect
	panes              [NumPanes]cells.Rect // without their titles, which are one row above
	enlarged           bool                 // one pane fills the screen
}

// mainWidth returns the columns left of the side column.
func (v *View) mainWidth() int {
	if v.Width < wideScreen || v.Height < usualScreen || v.Presenting || v.Beside != nil || v.Enlarged {
		return v.Width
	}
	return v.Width - min(v.Width/4, 60)
}

// layOut divides the screen above the footer.
func (s *stepView) layOut() layout {
	l := layout{header: cells.NewRect(0, 0, s.Width, 1)}
	width, bottom := s.mainWidth(), s.Height-1
	if s.Panel > 0 {
		rows := max(0, min(s.Panel, bottom-leastRun))
		bottom -= rows
		l.panel = cells.NewRect(0, bottom, s.Width, rows)
	}
	if width < s.Width {
		l.sideColumn(cells.NewRect(width, 2, s.Width-width, bottom-2), len(s.Yours))
	}
	switch {
	case s.Beside != nil:
		l.panes[PaneLanes] = cells.NewRect(0, 1, width, bottom-1)
		return l
	case s.Panel > 0:
	case s.Presenting:
		return s.layOutPresentation()
	case s.Enlarged || s.Focus > PaneNarration && s.Height < usualScreen:
		rows := min(len(cells.Wrap(s.detail(), width-paneMargin)), s.Height/3)
		bottom -= max(rows, 2)
		l.enlarged, l.detail = true, cells.NewRect(0, bottom, width, max(rows, 2))
		if s.Focus != PaneLanes {
			l.panes[s.Focus] = cells.NewRect(0, 2, width, bottom-2)
			return l
		}
	default:
		bottom = s.layOutText(&l, width, bottom)
	}
	l.run(width, bottom, s.Height >= usualScreen, s.plan.hidden)
	return l
}

// run gives the rows between the header and bottom to the lanes and their head.
func (l *layout) run(width, bottom int, airy, narrow bool) {
	if bottom < 3 {
		return
	}
	l.head = cells.NewRect(0, 1, width, 2)
	if airy && bottom >= 8 {
		l.head.Y, l.head.H = 2, 3
		if !narrow {
			l.idle = cells.NewRect(0, 1, width, 1)
		}
		if bottom >= 11 {
			bottom--
		}
	}
	top := l.head.Y + l.head.H
	l.panes[PaneLanes] = cells.NewRect(0, top, width, bottom-top)
}

// layOutText positions the ruler and all below it, and returns the ruler's row. That row is
// the same at every step: a long text takes the empty rows and then the line of code.
func (s *stepView) layOutText(l *layout, width, bottom int) int {
	need := len(s.narration(width - paneMargin).lines)
	rows := 7
	if s.Height < usualScreen {
		rows = max(3, min(s.Height/3, 6))
	}
	atEnds := s.step == 0 || s.atEnd
	opened := s.Focus > PaneNarration && l.panes[s.Focus].H == 0
	code := false
	switch {
	case opened || s.Height >= tallScreen && !atEnds:
		p, h := PaneCode, max(5, min((s.Height-16)/4, 14))
		if opened {
			p = s.Focus
		}
		l.panes[p] = cells.NewRect(0, bottom-h, width, h)
		bottom, rows = bottom-h-1, min(6, s.Height/5)
	case atEnds:
		if rows = max(rows, need+2); s.step == 0 {
			rows = max(rows, bottom-9) // there are no steps to show yet
		}
		rows = min(rows, bottom-2)
	default:
		code = s.Height >= codeScreen && need < rows
	}
	top := bottom - rows
	l.ruler = cells.NewRect(1, top-1, width-paneMargin, 1)
	airy := s.Height >= usualScreen
	if code {
		if bottom--; airy && need <= rows-3 {
			bottom--
		}
		l.codeLine = cells.NewRect(1, bottom, width-paneMargin, 1)
	}
	if airy && need < bottom-top {
		top++
	}
	l.panes[PaneNarration] = cells.NewRect(0, top, width, bottom-top)
	return l.ruler.Y
}

// sideColumn stacks the store, the rules, the counters and the user's variants.
func (l *layout) sideColumn(r cells.Rect, yours int) {
	l.side = r
	take := func(rows int) cells.Rect {
		r.H -= rows
		return cells.NewRect(r.X+1, r.Y+r.H+1, r.W-1, max(rows-2, 0))
	}
	if yours > 0 {
		l.yours = take(min(yours+2, r.H/5))
	}
	l.panes[PaneCounters] = take(min(r.H/4, 8))
	l.panes[PaneInvariants] = take(r.H * 2 / 5)
	l.panes[PaneStore] = take(r.H)
}
