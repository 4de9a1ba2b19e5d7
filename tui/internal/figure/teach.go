package figure

import (
	"image"
	"math"
	"slices"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/layout"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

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

// contraryCells returns the cells that a hint would seem to describe falsely if it stood above or below them.
// For the bar of a rightful holder, they show the same client without the lock.
func (f *Figure) contraryCells(first layout.First, now int) []image.Point {
	if first.Kind != layout.KindBelief {
		return nil
	}
	return slices.Concat(
		f.cellsOf(layout.First{Kind: layout.KindMistake, Lane: first.Lane}, now),
		f.cellsOf(layout.First{Kind: layout.KindOverdue, Lane: first.Lane}, now))
}

// hint is a sentence with an arrow, and its position.
type hint struct {
	x, y   int
	text   string
	target image.Point // the cell that it points at
}

// distance returns the number of rows from a hint to its sign.
func (h hint) distance() int { return max(h.y-h.target.Y, h.target.Y-h.y) }

// spans reports whether the hint has a cell in the column of a point.
func (h hint) spans(p image.Point) bool { return h.x <= p.X && p.X < h.x+cells.Width(h.text) }

// Explain writes a sentence that points at a visible sign, on an area that holds the figure at step
// now from its second row on. The hint is one plate, so that it cannot be taken for an event. It covers
// nothing of the figure, and is left out unless [Figure.HasRoomForHint].
func (f *Figure) Explain(a cells.Area, first layout.First, now int) {
	const look = looks.Title | cells.Reverse
	best, ok := f.bestHint(a, first, now)
	if !ok {
		return
	}
	if best.y == 0 {
		a.Row(0).Clear()
	}
	a.Put(best.x, best.y, best.text, look)
	if best.distance() > 1 { // the arrow alone could point at another shape
		a.Sub(best.target.X, best.target.Y, 1, 1).Restyle(func(cells.Look) cells.Look { return look })
	}
}

// HasRoomForHint reports whether a sign is visible, and a hint fits on empty cells with no shape or lane
// between the two.
func (f *Figure) HasRoomForHint(first layout.First, c Cursor) bool {
	a := f.options.Theme.Canvas(f.options.Width, 1+f.rows.height).Area()
	f.Draw(a.Sub(0, 1, a.Width(), f.rows.height), c)
	_, ok := f.bestHint(a, first, c.Step)
	return ok
}

// bestHint returns the hint that is nearest to its sign, or false if none fits.
func (f *Figure) bestHint(a cells.Area, first layout.First, now int) (best hint, ok bool) {
	const mostTried = 40 // cells of a long sign
	const dotCost = 6    // in rows of distance, for pointing at the dot of an arrow
	least := math.MaxInt
	targets, contrary := f.cellsOf(first, now), f.contraryCells(first, now)
	for i := 0; i < len(targets) && least > 1; i += 1 + len(targets)/mostTried {
		for _, h := range f.hintsAt(a, targets[i].Add(image.Pt(0, 1)), f.text(first.Sentence)) {
			cost := h.distance()
			if text, _ := a.At(h.target.X, h.target.Y); text == f.glyphs.dot {
				cost += dotCost
			}
			if cost < least && f.hintFits(a, h) && !slices.ContainsFunc(contrary, h.spans) {
				best, least = h, cost
			}
		}
	}
	return best, least < math.MaxInt
}

// hintsAt returns the hints that point at a cell: one on each side, and one in each other row.
func (f *Figure) hintsAt(a cells.Area, target image.Point, sentence string) []hint {
	all := []hint{{target.X + 2, target.Y, " " + f.glyphs.left + " " + sentence + " ", target}}
	before := " " + sentence + " " + f.glyphs.right + " "
	all = append(all, hint{target.X - 1 - cells.Width(before), target.Y, before, target})
	above := uprightHint(target, f.glyphs.below, sentence, a.Width())
	below := uprightHint(target, f.glyphs.above, sentence, a.Width())
	for above.y = target.Y - 1; above.y >= 0; above.y-- {
		all = append(all, above)
	}
	for below.y = target.Y + 1; below.y < a.Height(); below.y++ {
		all = append(all, below)
	}
	return all
}

// uprightHint returns a hint whose arrow stands in the column of a cell. The sentence follows the arrow if
// the width allows, and otherwise precedes it.
func uprightHint(target image.Point, arrow, sentence string, width int) hint {
	if text := " " + arrow + " " + sentence + " "; target.X-1+cells.Width(text) < width {
		return hint{target.X - 1, target.Y, text, target}
	}
	return hint{target.X - 2 - cells.Width(sentence), target.Y, " " + sentence + " " + arrow + " ", target}
}

// hintFits reports whether a hint lies on empty cells below the axis, or above the figure, and has a clear
// way to its sign.
func (f *Figure) hintFits(a cells.Area, h hint) bool {
	width := cells.Width(h.text)
	if h.x < 0 || h.x+width >= a.Width() || 0 < h.y && h.y <= f.rows.first {
		return false
	}
	for y := min(h.y, h.target.Y) + 1; y < max(h.y, h.target.Y); y++ {
		if !f.rows.isGap(y-1) || !isBlank(a, h.target.X, y, 1) {
			return false
		}
	}
	return h.y == 0 || isBlank(a, h.x-1, h.y, width+2)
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
