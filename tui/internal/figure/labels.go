package figure

import (
	"cmp"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/layout"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// LabelGap is the least number of blank cells between two labels. With fewer they would read as one.
const LabelGap = 3

// note is a label that looks for a spot. It is shown whole or not at all.
type note struct {
	sign  *sign
	since int
	forms []i18n.Text // longest first
	spots []spot      // best first
}

// placeLabels places the labels in order of rank. The only line of a figure is named once.
func (p *placer) placeLabels(notes []note) {
	slices.SortStableFunc(notes, func(a, b note) int {
		return cmp.Or(cmp.Compare(a.sign.Rank, b.sign.Rank), a.sign.Step-b.sign.Step)
	})
	lineNamed := false
	for _, n := range notes {
		if n.sign.Rank != layout.RankName || p.hasSeveralLocks {
			p.placeNote(n)
		} else if !lineNamed {
			lineNamed = p.placeNote(n)
		}
	}
}

// placeNote places the longest form that has room at its sign, or else further away. It reports whether one had.
func (p *placer) placeNote(n note) bool {
	p.current, p.since = n.sign, n.since
	named := p.layout.Named(n.sign.Sign)
	for _, spots := range append([][]spot{n.spots}, p.lastResorts(n)...) {
		for i, form := range n.forms {
			for _, s := range spots {
				text := form
				if s.named {
					text = named[i]
				}
				if p.placeLabel(p.text(text), s) {
					return true
				}
			}
		}
	}
	return false
}

// placeLabel writes the current sign's label at a spot, and reports whether that had room.
func (p *placer) placeLabel(text string, at spot) bool {
	width := cells.Width(text)
	for _, x := range at.starts(width) {
		if p.fits(x, width, at) && !p.leansOnAnother(x, width, at) && !p.captionsAnother(x, at.y, width) &&
			p.standsAlone(x, at.y, width) && p.keepsOrder(x, at.y, width) {
			p.writeLabel(text, x, at)
			return true
		}
	}
	return false
}

// writeLabel writes the current sign's label, and clears the dots or the line next to it. On its own
// stretch, a label shows once the stretch has grown past it.
func (p *placer) writeLabel(text string, x int, at spot) {
	s, first, end := p.current, len(p.marks), x+cells.Width(text)
	look := looks.Tone(s.Tone)
	if s.Quiet {
		look = looks.Dim
	} else if s.Rank == layout.RankHarm || at.covers && s.Rank != layout.RankName {
		look |= cells.Bold
	}
	for _, side := range []int{x - 1, end} {
		if p.mayCover(side, at) && p.use(side, at.y) < upright {
			p.mark(side, at.y, " ", p.onBar(side, at.y, looks.Plain), blank)
		}
	}
	p.mark(x, at.y, text, p.onBar(x, at.y, look), label)
	p.labels = append(p.labels, p.marks[len(p.marks)-1])
	if s.Shape == layout.CellBar && p.use(p.xOf(s), p.rows.y[s.lane]) == upright { // a corner hides its first cell
		p.marks[len(p.marks)-1].passed = min(p.xOf(s)+2, p.now)
	}
	if at.covers && s.End > s.Step && s.Rank > layout.RankHarm {
		for i := first; i < len(p.marks); i++ {
			p.marks[i].passed = end + 1
		}
	}
}

// fits reports whether a label may take its cells.
func (p *placer) fits(x, width int, at spot) bool {
	const mostCut = 2 // upright lines
	if p.current.Shape == layout.CellLine && at.covers && !(p.mayCover(x-1, at) && p.mayCover(x+width, at)) {
		return false
	}
	cut := 0
	for i := x; i < x+width; i++ {
		c := p.cell(i, at.y)
		if !p.mayCover(i, at) || p.current.Shape == layout.CellLine && c.ground != p.cell(x, at.y).ground {
			return false
		}
		if c.ground != nil && c.ground.Tone == scene.ToneWrong && !p.spares(c.ground, x, width) {
			return false
		}
		if c.use >= upright {
			cut++
		}
	}
	return cut <= mostCut
}

// spares reports whether a label with its margins leaves some of a bar in view.
func (p *placer) spares(bar *sign, x, width int) bool {
	for at, to := p.stretch(bar); at < to; at++ {
		if (at < x-1 || at > x+width) && p.cell(at, p.rows.y[bar.lane]).sign == bar {
			return true
		}
	}
	return false
}

// leansOnAnother reports whether a label would stand so close to another sign that it seems to belong to that.
func (p *placer) leansOnAnother(x, width int, at spot) bool {
	if x > p.left && p.use(x-1, at.y) >= upright {
		return true
	}
	if before := p.cell(x-2, at.y); at.covers && before.use == symbol && before.sign != nil && before.sign.Shape == layout.CellValue {
		return true
	}
	for between := x + width; between < p.xOf(p.current) && at.covers && p.rows.isGap(at.y); between++ {
		if p.isOthersGlyph(between, at.y) {
			return true
		}
	}
	if p.current.Shape == layout.CellText && at.y == p.rows.above(p.current.lane) { // it has no glyph of its own to claim it
		return p.isOthersGlyph(x+width, at.y) || p.isOthersGlyph(x+width+1, at.y)
	}
	return p.isOthersGlyph(x+width, at.y)
}

// isOthersGlyph reports whether a cell holds a glyph that stands for another step than the current sign's.
func (p *placer) isOthersGlyph(x, y int) bool {
	c := p.cell(x, y)
	if c.use != symbol || c.sign == nil || c.sign.Shape == layout.CellBracket {
		return false
	}
	text, _ := p.area.At(x, y)
	striking := text != p.glyphs.shaft || c.sign.Rank == layout.RankHarm && p.current.Shape == layout.CellText
	return striking && c.sign.Step != p.current.Step && c.sign.End != p.current.Step
}

// mayCover reports whether the current sign's label may take a cell. On a path or a bracket, it would
// seem to name that.
func (p *placer) mayCover(x int, at spot) bool {
	c, s := p.cell(x, at.y), p.current
	switch {
	case c.use == blank, c.use == filled && c.sign == s, c.use == bar && c.sign.Shape == layout.CellUnderlay && s.Shape == layout.CellText:
		return true
	case at.covers && p.rows.isGap(at.y):
		text, _ := p.area.At(x, at.y)
		return c.sign != s && (c.use == upright || c.use == symbol && text == p.glyphs.shaft)
	case !at.covers || c.use > bar:
		return false
	case s.Shape == layout.CellLine && c.sign.Shape != layout.CellLine:
		return c.sign.Solid && p.hasSeveralLocks // a bar that hides the line
	}
	return true
}

// standsAlone reports whether enough blank cells, or a shape, would part a label from the others in its row.
func (p *placer) standsAlone(x, y, width int) bool {
	for _, side := range []struct{ from, by int }{{x - 1, -1}, {x + width, 1}} {
		for i := range LabelGap {
			c := p.cell(side.from+i*side.by, y)
			if c.use == label {
				return false
			}
			if c.use == upright && c.sign.Step <= p.since || c.use == symbol && (c.sign == nil || c.sign.End <= p.since) {
				break
			}
		}
	}
	return true
}

// keepsOrder reports whether the labels of single steps in the current sign's lane would read in their order.
func (p *placer) keepsOrder(x, y, width int) bool {
	s := p.current
	for _, m := range p.labels {
		if m.sign.lane != s.lane || s.End != s.Step || m.sign.End != m.sign.Step || s.Rank <= layout.RankHarm {
			continue
		}
		if max(y-m.y, m.y-y) > p.rows.end[s.lane]-p.rows.top[s.lane]+1 { // one of them stands far along its arrow
			continue
		}
		order := cmp.Compare(s.Step, m.sign.Step)
		stacked := x < m.x+cells.Width(m.text) && m.x < x+width // then the upper one is read first
		if order != 0 && (order*(x-m.x) <= 0 || stacked && y+order == m.y) {
			return false
		}
	}
	return true
}

// captionsAnother reports whether a label would stand just above the bar of another client, where that
// client's labels go. The label on a path is part of it.
func (p *placer) captionsAnother(x, y, width int) bool {
	if p.cell(x, y).sign == p.current {
		return false
	}
	for lane := range p.run.Lanes {
		if lane == p.current.lane || p.run.RoleOf(lane) != trace.RoleClient || p.rows.above(lane) != y {
			continue
		}
		for i := x - 2; i < x+width; i++ {
			if below := p.cell(i, p.rows.y[lane]); below.use == bar || below.ground != nil {
				return true
			}
		}
	}
	return false
}
