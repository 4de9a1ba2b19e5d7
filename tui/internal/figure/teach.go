package figure

import (
	"cmp"
	"image"
	"math"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/model/layout"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// Shows reports whether the figure at step now has a visible sign for a hint to point at.
func (f *Figure) Shows(first layout.First, now int) bool { return len(f.cellsOf(first, now)) > 0 }

// cellsOf returns the cells that show a sign of a hint's kind and lane at step now, from right to left.
func (f *Figure) cellsOf(first layout.First, now int) (all []image.Point) {
	p := f.paint(f.options.Theme.Canvas(f.options.Width, f.rows.height).Area(), Cursor{Step: now})
	meant := func(s *sign) bool { return s != nil && s.Style.Kind() == first.Kind && s.Lane == first.Lane }
	for x := p.edge - 1; x >= p.left; x-- {
		for y := range f.rows.height {
			c := p.cell(x, y)
			banded := c.use <= upright && p.banded && meant(c.ground) && c.ground.Band
			drawn := c.use != label && (c.use != blank || c.sign != nil && c.sign.Shape == layout.CellDots)
			if banded || meant(c.sign) && drawn && !isBlank(p.area, x, y, 1) {
				all = append(all, image.Pt(x, y))
			}
			if banded && f.rows.thick {
				all = append(all, image.Pt(x, y-1), image.Pt(x, y+1))
			}
		}
	}
	return all
}

// hint is a sentence with an arrow, and its position.
type hint struct {
	x, y   int
	text   string
	target image.Point // the cell that it points at
}

// Explain writes a sentence that points at a visible sign, on an area that holds the figure at step
// now from its second row on. The hint is one plate, so that it cannot be taken for an event. It covers
// no label, time or glyph. Without a visible sign it writes nothing.
func (f *Figure) Explain(a cells.Area, first layout.First, now int) {
	const look = looks.Title | cells.Reverse
	best, _ := f.bestHint(a, first, now)
	if best.text == "" {
		return
	}
	if best.y == 0 {
		a.Row(0).Clear()
	}
	a.Put(best.x, best.y, best.text, look)
	if max(best.y-best.target.Y, best.target.Y-best.y) > 1 { // the arrow alone could point at another shape
		a.Sub(best.target.X, best.target.Y, 1, 1).Restyle(func(cells.Look) cells.Look { return look })
	}
}

// HasRoomForHint reports whether a hint can point at a sign with no shape or lane between them.
func (f *Figure) HasRoomForHint(first layout.First, c Cursor) bool {
	a := f.options.Theme.Canvas(f.options.Width, 1+f.rows.height).Area()
	f.Draw(a.Sub(0, 1, a.Width(), f.rows.height), c)
	_, cost := f.bestHint(a, first, c.Step)
	return cost < obstacleCost
}

// bestHint returns the cheapest hint with its cost. Its text is empty if none fits.
func (f *Figure) bestHint(a cells.Area, first layout.First, now int) (hint, int) {
	best, least := hint{}, math.MaxInt
	const mostTried = 40 // cells of a long sign
	targets := f.cellsOf(first, now)
	for i := 0; i < len(targets) && least > 1; i += 1 + len(targets)/mostTried {
		target := targets[i]
		for _, h := range f.hintsAt(a, target.Add(image.Pt(0, 1)), f.text(first.Sentence)) {
			if cost, ok := f.costOf(a, h); ok && cost < least {
				best, least = h, cost
			}
		}
	}
	return best, least
}

// hintsAt returns the hints that point at a cell: one on each side, and one in each other row.
func (f *Figure) hintsAt(a cells.Area, target image.Point, sentence string) []hint {
	all := []hint{{target.X + 2, target.Y, " " + f.glyphs.left + " " + sentence + " ", target}}
	before := " " + sentence + " " + f.glyphs.right + " "
	all = append(all, hint{target.X - 1 - cells.Width(before), target.Y, before, target})
	above := f.upright(a, target, f.glyphs.below, sentence)
	below := f.upright(a, target, f.glyphs.above, sentence)
	for above.y = target.Y - 1; above.y >= 0; above.y-- {
		all = append(all, above)
	}
	for below.y = target.Y + 1; below.y < a.Height(); below.y++ {
		all = append(all, below)
	}
	return all
}

// The costs of a hint, in rows of distance from its sign.
const (
	coverCost    = 2  // for each upright line that it covers
	onBarCost    = 8  // if it covers a part of the bar that it explains
	dotCost      = 6  // if it points at the dot of an arrow
	splitCost    = 10 // if its arrow stands inside the sentence
	obstacleCost = 30 // for each shape or lane between it and its sign
)

// mostCovered is the number of upright lines that a hint may cover.
const mostCovered = 5

// costOf rates a hint's position, and reports false if it would hide anything but upright lines or its own bar.
func (f *Figure) costOf(a cells.Area, h hint) (cost int, ok bool) {
	end := h.x + cells.Width(h.text)
	if h.x < 0 || end >= a.Width() || 0 < h.y && h.y <= f.rows.first {
		return 0, false
	}
	if f.liesOnItsBar(a, h) {
		return onBarCost, true
	}
	if h.y == h.target.Y && !isBlank(a, h.target.X+cmp.Compare(h.x, h.target.X), h.y, 1) {
		return 0, false
	}
	for x := max(h.x-1, 0); x <= end && h.y > 0; x++ {
		switch text, _ := a.At(x, h.y); text {
		case " ":
		case f.glyphs.shaft, f.glyphs.line[armUp|armDown]:
			cost += coverCost
		default:
			return 0, false
		}
	}
	if cost > mostCovered*coverCost || cost > 0 && f.options.TidyHints {
		return 0, false
	}
	for y := min(h.y, h.target.Y) + 1; y < max(h.y, h.target.Y); y++ {
		if cost++; !f.rows.isGap(y-1) || !isBlank(a, h.target.X, y, 1) {
			cost += obstacleCost
		}
	}
	if h.y != h.target.Y {
		cost++
	}
	if text, _ := a.At(h.target.X, h.target.Y); text == f.glyphs.dot {
		cost += dotCost
	}
	if h.x+1 < h.target.X && h.target.X < end-2 {
		cost += splitCost
	}
	return cost, true
}

// liesOnItsBar reports whether a hint covers only the end of the bar that it points at, and leaves enough of it.
func (f *Figure) liesOnItsBar(a cells.Area, h hint) bool {
	const leastLeft = 3 // cells
	glyph, _ := a.At(h.target.X, h.target.Y)
	if h.y != h.target.Y || h.x < h.target.X {
		return false
	}
	for x := h.x - leastLeft; x < h.x+cells.Width(h.text); x++ {
		if text, _ := a.At(x, h.y); text != glyph && (text != " " || x < h.x) {
			return false
		}
	}
	return true
}

// upright returns a hint whose arrow stands in the column of a cell: before the sentence, after it, or where
// neither has room, between two of its words.
func (f *Figure) upright(a cells.Area, target image.Point, arrow, sentence string) hint {
	x, y := target.X, target.Y
	arrow = " " + arrow + " "
	before, after := x-2, a.Width()-x-4 // cells
	switch width := cells.Width(sentence); {
	case width <= after:
		return hint{x - 1, y, arrow + sentence + " ", target}
	case width <= before:
		return hint{before - width, y, " " + sentence + arrow, target}
	}
	head := ""
	for _, part := range cells.Wrap(cells.Line{{Text: sentence}}, before)[0] {
		head += part.Text
	}
	tail := f.options.Theme.Fit(strings.TrimSpace(strings.TrimPrefix(sentence, head)), after)
	return hint{before - cells.Width(head), y, " " + head + arrow + tail + " ", target}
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
