package figure

import (
	"image"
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
			if banded || meant(c.sign) && c.use != label && !isBlank(p.area, x, y, 1) {
				all = append(all, image.Pt(x, y))
			}
		}
	}
	return all
}

// hint is a sentence with an arrow, and its position.
type hint struct {
	x, y int
	text string
}

// Explain writes a sentence that points at a visible sign, on an area that holds the figure at step
// now from its second row on. The hint covers nothing but that first row, and is one plate, so that
// it cannot be taken for an event. Without a visible sign it writes nothing.
func (f *Figure) Explain(a cells.Area, first layout.First, now int) {
	targets := f.cellsOf(first, now)
	if len(targets) == 0 {
		return
	}
	const look = looks.Title | cells.Reverse
	sentence := f.text(first.Sentence)
	for distance := 1; distance < a.Height(); distance++ {
		for _, target := range targets {
			if h, ok := f.hintNear(a, target.Add(image.Pt(0, 1)), distance, sentence); ok {
				a.Put(h.x, h.y, h.text, look)
				return
			}
		}
	}
	// Other shapes stand in the way, so the sign takes the plate's look too.
	target := targets[len(targets)/2]
	h := f.upright(a, target.X, 0, "down", sentence)
	a.Row(0).Clear()
	a.Put(h.x, h.y, h.text, look)
	a.Sub(target.X, target.Y+1, 1, 1).Restyle(func(cells.Look) cells.Look { return look })
}

// hintNear returns a hint at some distance from a cell, with only blank cells under it and between them.
func (f *Figure) hintNear(a cells.Area, at image.Point, distance int, sentence string) (hint, bool) {
	free := func(h hint) bool {
		width := cells.Width(h.text)
		inside := h.x >= 0 && h.x+width < a.Width() && h.y > timesRow+1 && h.y < a.Height()
		return inside && isBlank(a, h.x-1, h.y, width+2)
	}
	if h := (hint{at.X + 2, at.Y, " " + f.glyphs.pointers["left"] + " " + sentence + " "}); free(h) {
		return h, true
	}
	for _, side := range []struct {
		by    int
		arrow string
	}{{1, "up"}, {-1, "down"}} {
		h, inSight := f.upright(a, at.X, at.Y+side.by*distance, side.arrow, sentence), true
		for i := 1; i < distance; i++ {
			inSight = inSight && isBlank(a, at.X, at.Y+side.by*i, 1)
		}
		if inSight && free(h) {
			return h, true
		}
	}
	return hint{}, false
}

// upright returns a hint whose arrow stands in column x: before the sentence, after it, or where
// neither has room, between two of its words.
func (f *Figure) upright(a cells.Area, x, y int, direction, sentence string) hint {
	arrow := " " + f.glyphs.pointers[direction] + " "
	before, after := x-2, a.Width()-x-4 // cells
	switch width := cells.Width(sentence); {
	case width <= after:
		return hint{x - 1, y, arrow + sentence + " "}
	case width <= before:
		return hint{before - width, y, " " + sentence + arrow}
	}
	head := ""
	for _, part := range cells.Wrap(cells.Line{{Text: sentence}}, before)[0] {
		head += part.Text
	}
	tail := f.options.Theme.Fit(strings.TrimSpace(strings.TrimPrefix(sentence, head)), after)
	return hint{before - cells.Width(head), y, " " + head + arrow + tail + " "}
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
