package figure

import (
	"math"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/model/layout"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// Explain writes a sign's sentence beside it, on an area that holds the figure at step now. Without
// room there, it puts a sample and the sentence into the nearest free cells, or over the row of times.
func (f *Figure) Explain(a cells.Area, sign layout.First, now int) {
	t := f.options.Theme
	sample := Legend(t)[slices.IndexFunc(layout.Meanings, func(m layout.Meaning) bool { return m.Kind == sign.Kind })]
	head := cells.Line{{Text: sample.Sign, Look: sample.Look}, cells.Blank(1)}
	text := cells.Line{{Text: " " + f.text(sign.Sentence) + " ", Look: looks.Title | cells.Reverse}}
	x, y := f.Cell(sign, now)
	end := x + 1 // of the sign
	for !isBlank(a, end, y, 1) {
		end++
	}
	pointed := slices.Concat(cells.Line{{Text: " " + t.KeyName("left") + " ", Look: looks.Title}}, text)
	if end+pointed.Width() <= a.Width()-margin && isBlank(a, end, y, a.Width()) {
		a.PutLine(end, y, pointed)
		return
	}
	note := slices.Concat(head, text).Fit(a.Width()-2*margin, t.Sign.Ellipsis)
	best, least := [2]int{margin, 0}, math.MaxInt
	for row := range a.Height() {
		for left := margin; left+note.Width() <= a.Width()-margin; left++ {
			const rowCost = 8 // columns
			if cost := rowCost*max(row-y, y-row) + max(left-x, x-left); cost < least && isBlank(a, left-2, row, note.Width()+3) {
				best, least = [2]int{left, row}, cost
			}
		}
	}
	if least == math.MaxInt {
		a.Row(0).Clear()
	}
	a.PutLine(best[0], best[1], note)
}

// isBlank reports whether n cells from x, y on are empty. Those outside the area are.
func isBlank(a cells.Area, x, y, n int) bool {
	for i := max(x, 0); i < min(x+n, a.Width()); i++ {
		if text, _ := a.At(i, y); text != " " {
			return false
		}
	}
	return true
}
