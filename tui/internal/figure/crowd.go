package figure

import "github.com/lockstep-sim/lockstep/internal/model/layout"

// drawHeaps piles glyphs up in a crowd's rows. The heap of a single step covers the others.
func (p *painter) drawHeaps() {
	for s := range shaped(p.signs, layout.CellHeap) {
		from, to := p.stretch(s)
		u := blank
		if s.End == s.Step && p.inView(s) {
			to, u = from+1, symbol
		}
		p.current = s
		height := ceilDiv(s.Count*p.rows.crowd, max(p.rows.peak, p.rows.crowd))
		for x := from; x < to; x++ {
			for y := p.rows.end[s.lane] - height; y < p.rows.end[s.lane]; y++ {
				if p.use(x, y) <= u {
					p.put(x, y, p.glyph(s), s.ink(), u)
				}
			}
		}
	}
}

// largest returns, for each style that labels only one sign, the first in view with the largest count.
func (p *painter) largest() map[layout.Style]*sign {
	most := map[layout.Style]*sign{}
	for _, s := range p.signs {
		labelled := s.Label == layout.LabelLargest && len(s.Forms) > 0
		if labelled && p.inView(s) && (most[s.Style] == nil || s.Count > most[s.Style].Count) {
			most[s.Style] = s
		}
	}
	return most
}

// crowdSpots returns the spots beside a sign in a crowd's rows, and then those on and above its stretch.
func (p *placer) crowdSpots(s *sign) (spots []spot) {
	from, to := p.stretch(s)
	for y := p.rows.end[s.lane] - 1; y >= p.rows.y[s.lane]; y-- {
		spots = append(spots, p.beside(from, y))
	}
	spots = append(spots, p.over(from, p.rows.above(s.lane), s.lane))
	for y := p.rows.y[s.lane]; y < p.rows.end[s.lane]; y++ {
		spots = append(spots, along(y, from, to))
	}
	return spots
}

func ceilDiv(a, b int) int { return (a + b - 1) / b }
