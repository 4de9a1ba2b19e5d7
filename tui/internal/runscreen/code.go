package runscreen

import (
	"math"
	"strings"

	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/codeview"
)

// Sizes in cells.
const (
	wideScreen  = 160 // columns from which the source stands beside the run
	widestCode  = 100
	leastChange = 5 // rows that the difference needs under the card
)

// mainWidth returns the columns left of the source.
func (v *View) mainWidth() int {
	if v.Width < wideScreen || v.Presenting || v.Board == nil && !v.Shown.Run.HasCode() {
		return v.Width
	}
	return v.Width - min(v.Width*46/100, widestCode)
}

// HasDifference reports whether the code differs from that of the variant before on the route.
func (v *View) HasDifference() bool {
	before := v.before()
	return before != nil && v.Shown.Run.changeFrom(before.Run).code != nil
}

// HasExcerpt reports whether [CodeDifference] has anything to show: the difference, or a round's sheet or patch.
func (v *View) HasExcerpt() bool {
	return v.HasDifference() || v.Board != nil && v.companion(v.Width, math.MaxInt) != nil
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

// drawCodeAround draws the difference under the card, which ends above row y, and the source on the right.
// A round has its sheet or its patch in one of those places.
func (f *Frame) drawCodeAround(a cells.Area, y int) {
	v := f.view
	if v.Board != nil && !v.Presenting {
		at := cells.NewRect(margin, y, v.Width-2*margin, v.Height-1-y)
		if x := v.mainWidth(); x < v.Width {
			at = cells.NewRect(x+margin, 1, v.Width-x-2*margin, v.Height-2)
		}
		if lines := v.companion(at.W, at.H); lines != nil {
			a.PutLines(at.X, at.Y, lines)
			return
		}
	}
	if rows := v.Height - 1 - y; rows >= leastChange && v.AtDifference() && v.Dialog == nil && !v.Presenting {
		if rows > leastChange+1 {
			y, rows = y+1, rows-2
		}
		a.PutLines(margin, y, v.difference(v.mainWidth()-2*margin, rows))
	}
	if x := v.mainWidth(); x < v.Width {
		a.PutLines(x+1, 2, v.file(v.Width-x-1-margin, v.Height-4))
	}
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
	at := cells.NewRect(margin, 1, v.Width-2*margin, f.top-1)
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
	if v.Code == CodeDifference && v.HasExcerpt() {
		return v.companion(at.W, math.MaxInt), at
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
