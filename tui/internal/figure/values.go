package figure

import (
	"cmp"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/model/layout"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// longestValue is the width of the longest value that is spelled out, in cells.
const longestValue = 20

// drawValueLines draws a thin line for as long as a row has a value.
func (p *painter) drawValueLines() {
	for s := range shaped(p.signs, layout.CellValue) {
		p.current = s
		y := p.rows.y[s.lane]
		for x, to := p.stretch(s); x < to; x++ {
			if p.use(x, y) == blank {
				p.put(x, y, p.glyphs.thin, looks.Tone(cmp.Or(s.Ink, scene.ToneQuiet)), blank)
			}
		}
	}
}

func (f *Figure) valueText(s *sign) string {
	if text := f.text(s.Forms[0]); cells.Width(text) <= longestValue {
		return text
	}
	return f.glyphs.dot
}

// placeValues writes each value where it begins, the later ones first. One without room there goes
// before a dot in that column. If that fails too, it shows only until the next one replaces it.
func (p *placer) placeValues() {
	limits := map[int]int{} // by y: the x after the last free cell
	for _, s := range slices.Backward(slices.Collect(shaped(p.signs, layout.CellValue))) {
		from, to := p.stretch(s)
		y, text := p.rows.y[s.lane], p.valueText(s)
		if from >= p.edge || to < p.left || p.repeats(s) {
			continue
		}
		for from+1 < to && p.use(from, y) >= upright { // it is true anywhere in its stretch
			from++
		}
		width, look, limit := cells.Width(text), s.ink()|cells.Bold, cmp.Or(limits[y], p.edge)
		x, lasting := min(from, limit-width), text
		if from-x > width/2 && limit < p.edge {
			x, lasting = from-width, text+p.glyphs.dot
		}
		p.current, p.since = s, s.Step
		if from < min(to, limit) && x >= p.left && p.use(x, y) < upright {
			p.mark(x, y, lasting, look, symbol)
			limits[y] = x - 1
		} else if p.use(from, y) != upright {
			p.marks = append(p.marks, mark{
				sign: s, x: min(from, p.edge-width), y: y, text: text,
				look: look, use: symbol, since: s.Step, until: s.End,
			})
			if p.since = s.End; from < min(to, limit) && from > p.left && p.use(from, y) == blank {
				// A dot stands for it.
				p.mark(from, y, p.glyphs.dot, look, symbol)
			}
		}
	}
}

// repeats reports whether a value has changed back within its column.
func (p *placer) repeats(s *sign) bool {
	before := p.cell(p.xOf(s)-1, p.rows.y[s.lane]).sign
	return before != nil && before.Style == s.Style && before.Tone == s.Tone && before.Forms[0] == s.Forms[0]
}

// holdsValue reports whether a cell holds the text of a value.
func (p *painter) holdsValue(x, y int) bool {
	c := p.cell(x, y)
	return c.use == symbol && c.sign != nil && c.sign.Shape == layout.CellValue
}
