package runscreen

import (
	"math"
	"slices"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/route"
	"github.com/lockstep-sim/lockstep/tui/internal/card"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/codeview"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// panel holds the rows above the card of a static screen without a run.
type panel []panelRow

type panelRow struct {
	line  cells.Line
	spare spareKind // 0 for a row that must stay
}

// spareKind ranks the rows that a panel can do without. Those of a lower kind are left out first.
type spareKind int

const (
	stripGap spareKind = iota + 1
	innerGap
	topGap
	headingRow // the title row then shows it
	legendRow
	partGap
)

// Widths in cells.
const (
	panelWidth = 120 // a wider screen has the panel and its card in the middle
	codeWidth  = 78  // of a line of the course's code, with its sign
)

func (p *panel) add(lines ...cells.Line) {
	for _, l := range lines {
		*p = append(*p, panelRow{line: l})
	}
}

func (p *panel) gap(kind spareKind) { *p = append(*p, panelRow{spare: kind}) }

// newPanel begins a panel with a heading.
func (v *View) newPanel(heading i18n.Text, look cells.Look, width int) (p panel) {
	p.gap(topGap)
	for _, line := range v.say(heading, look, width-margin) {
		row := panelRow{line: line}
		if cells.Width(v.Number+heading.In(v.Lang))+3*margin <= v.Width {
			row.spare = headingRow
		}
		p = append(p, row)
	}
	p.gap(innerGap)
	return p
}

// squeezed returns the panel without as many kinds of spare rows as it takes to fit a height.
func (p panel) squeezed(height int) panel {
	p = slices.Clone(p)
	for kind := stripGap; kind <= partGap && len(p) > height; kind++ {
		p = slices.DeleteFunc(p, func(r panelRow) bool { return r.spare == kind })
	}
	return p
}

func (p panel) fits(height int) bool { return len(p.squeezed(height)) <= height }

// fitsBelowTitle reports whether the panel fits without moving its heading to the title row.
func (p panel) fitsBelowTitle(height int) bool {
	return p.fits(height) && (p.heading() == nil || p.squeezed(height).heading() != nil)
}

// heading returns the heading that can move to the title row, or nil.
func (p panel) heading() cells.Line {
	return slicex.Find(p, func(r panelRow) bool { return r.spare == headingRow }).line
}

func (p panel) lines() []cells.Line {
	return slicex.Map(p, func(r panelRow) cells.Line { return r.line })
}

// panel returns the rows of a static screen without a run. The ending has none.
// Only code uses the last columns of the width.
func (v *View) panel(width, height int) (p panel) {
	b := v.StaticScreen
	switch b.Screen.Kind {
	case route.KindCode:
		sheet := b.Sheets[b.Screen.Sheet]
		p = v.newPanel(sheet.Title, looks.Title, width)
		for i, block := range sheet.Blocks {
			if i > 0 {
				p.gap(partGap)
			}
			p.add(v.say(block.Caption, looks.Accent, width-margin)...)
			p.add(codeview.Excerpt(v.Theme, block.Lines, width)...)
		}
		if sheet.Chart != nil {
			v.addChart(&p, sheet.Chart, width)
		}
		return p
	case route.KindVerdict:
		return v.verdict(width, height)
	case route.KindPuzzle:
		return v.puzzlePanel(width, height)
	}
	return nil
}

func (v *View) panelCard(width int) *card.Card {
	switch b := v.StaticScreen; b.Screen.Kind {
	case route.KindCode:
		c := card.New(v.Theme, width, looks.Dim)
		v.addParagraph(c, b.Sheets[b.Screen.Sheet].Text.In(v.Lang))
		return c
	case route.KindVerdict:
		return v.verdictCard(width)
	case route.KindPuzzle:
		return v.puzzleCard(width)
	default:
		return v.endCard(width)
	}
}

// layOutPanel puts the card in its usual seat, or as near as the panel allows. On a small screen
// the panel goes into the card, which is read page by page.
func (f *Frame) layOutPanel() {
	v, room := f.view, f.bottom-1
	width := v.mainWidth() - margin
	f.left = (v.Width - v.mainWidth()) / 2
	need := f.card.Height(card.Dense)
	whole := v.panel(width, room-need)
	p := whole.squeezed(room - need)
	dialogNeedsRoom := v.Dialog != nil && v.Shows(route.KindPuzzle) && len(p)+need > room
	if dialogNeedsRoom || len(p)+min(need, leastCard) > room {
		f.top, f.body, f.card.Least = 1, func(cells.Area) {}, room
		if v.Dialog == nil { // the panel would push a dialog's text out of sight
			f.card.PrependWith(func() { v.addPanel(f.card) })
		}
		return
	}
	if p.heading() == nil {
		f.heading = whole.heading()
	}
	var seat seat
	switch {
	case v.Shows(route.KindRemember): // the rules stand alone in the middle
		seat.row, seat.rows = (room-need-len(p))/2, 0
	case v.Height >= tallScreen:
		seat = v.seats(max(need, v.roomyCard()))[0]
	default:
		seat = v.lowestSeat(max(need, usualCard, min(v.roomyCard(), room-len(p)-1)))
	}
	if len(p)+need < room {
		p.gap(partGap)
	}
	f.top = max(seat.row, 1+len(p))
	f.card.Least = seat.row + seat.rows - f.top
	f.body = func(a cells.Area) {
		y := 1
		if v.Height >= tallScreen {
			y += (f.top - 1 - len(p)) / 2
		}
		a.PutLines(f.left+margin, y, p.lines())
		f.aimAtColumns(cells.NewRect(f.left, y, v.mainWidth(), len(p)))
	}
}

func (v *View) addPanel(c *card.Card) {
	for _, r := range v.panel(c.Width(), math.MaxInt) {
		if r.spare != topGap {
			c.Add(r.line)
		}
	}
}
