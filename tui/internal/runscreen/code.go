package runscreen

import (
	"strings"

	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/codeview"
)

// Sizes in cells.
const (
	wideScreen  = 160 // columns from which the source stands beside the run
	leastCode   = 82  // columns beside the run, in which a line of the course does not wrap
	widestCode  = 126
	leastChange = 5 // rows that code needs under the card
)

// hasCode reports whether there is code to show around the run, if there is room.
func (v *View) hasCode() bool {
	return !v.Presenting && (v.Exhibit != nil || v.DuelRun != nil || v.Shown.Run.HasCode())
}

// mainWidth returns the columns left of the source.
func (v *View) mainWidth() int {
	if v.Width < wideScreen || !v.hasCode() {
		return v.Width
	}
	return v.Width - min(max(v.Width/2, leastCode), widestCode)
}

// codeRows returns the rows that the layout leaves for code under the card.
func (v *View) codeRows() int {
	if v.Height < codeScreen || v.Width >= wideScreen || !v.hasCode() || v.DialIsCode() {
		return 0
	}
	return v.Height / 3
}

// HasDifference reports whether the code differs from that of the variant before on the route.
func (v *View) HasDifference() bool {
	before := v.before()
	return before != nil && v.Shown.Run.changeFrom(before.Run).code != nil
}

// AtDifference reports whether the code differs, and the step lies between the variant's opening
// and the first stop that shows the effect.
func (v *View) AtDifference() bool {
	if !v.HasDifference() || v.End != nil {
		return false
	}
	first := v.Shown.Run.changeFrom(v.before().Run).step
	return v.Follows || first > 0 && v.Step >= first-1 && v.Step <= max(first, v.timeline().NextStop(first-1, 1))
}

// drawCodeAround draws the source on the right, or else under the card, which ends above row y. At a
// variant's difference, that comes first.
func (f *Frame) drawCodeAround(a cells.Area, y int) {
	v := f.view
	at := cells.NewRect(1, y, v.Width-2, v.Height-1-y)
	if x := v.mainWidth(); x < v.Width {
		at = cells.NewRect(x+1, 2, v.Width-x-2, v.Height-3)
	} else if v.Dialog != nil || v.DialIsCode() {
		return
	}
	if at.H < leastChange || !v.hasCode() {
		return
	}
	var lines []cells.Line
	if v.AtDifference() {
		lines = append(v.difference(at.W, at.H), nil)
	}
	if rows := at.H - len(lines); rows >= leastChange {
		lines = append(lines, v.file(at.W, rows)...)
	}
	at.Of(a).PutLines(0, 0, lines)
}

// drawCode draws the code in the figure's place.
func (f *Frame) drawCode(a cells.Area) {
	lines, at := f.code()
	at.Of(a).PutLines(0, 0, lines[min(f.view.CodeScroll, max(len(lines)-at.H, 0)):])
	f.aim(at, func(int, int) Target { return Target{Code: true} })
}

// CodeScrolled returns the value of CodeScroll after scrolling by some rows, within the code.
func (f *Frame) CodeScrolled(by int) int {
	v := *f.view
	v.CodeScroll = max(v.CodeScroll+by, 0)
	lines, at := (&Frame{view: &v, top: f.top}).code()
	return min(v.CodeScroll, max(len(lines)-at.H, 0))
}

// code returns the lines of the chosen code view and their area. They are folded to fit until
// the user scrolls.
func (f *Frame) code() ([]cells.Line, cells.Rect) {
	v := f.view
	at := cells.NewRect(1, 1, v.Width-2, f.top-1)
	if v.Height >= tallScreen {
		at.Y, at.H = 2, at.H-1
	}
	rows := max(at.H, 1)
	if v.CodeScroll > 0 {
		rows = 0
	}
	if v.Code == CodeDifference && v.HasDifference() {
		return v.difference(at.W, rows), at
	}
	return v.file(at.W, rows), at
}

func (v *View) file(width, height int) []cells.Line {
	file, line := v.Shown.Run.listing().At(v.Step)
	return codeview.File(v.Theme, v.Lang, file, line, width, height)
}

func (v *View) difference(width, height int) []cells.Line {
	title := func(variant Variant) codeview.Title {
		sign, look := v.signOf(variant)
		return codeview.Title{Name: variant.label(), Sign: strings.TrimSuffix(sign, " "), Look: look}
	}
	before := v.before()
	return codeview.Pair(v.Theme, v.Lang, v.Shown.Run.changeFrom(before.Run).code, title(*before), title(v.Shown), width, height)
}
