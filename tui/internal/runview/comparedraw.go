package runview

import (
	"slices"

	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// draw draws what the variants share, then both side by side, then what everyone thinks now.
// Only differences are bright.
func (c comparison) draw(a cells.Area) {
	s, air := c.sides[ours], 0
	if a.Height() >= usualScreen-2 {
		air = 1
	}
	for side, one := range c.sides {
		x, width := c.half(side)
		a.PutLine(x, air, one.variantTitle(width))
	}
	bottom := a.Height()
	if s.Panel == 0 {
		lines := c.conclusion(a.Width() - paneMargin)
		rows := max(2+air, min(len(lines), a.Height()/3))
		bottom -= rows
		putLines(a.Sub(0, bottom, a.Width(), rows), 1, lines)
		bottom -= air
	}
	columns := s.columns()
	if n := min(len(columns), bottom/2-1); n > 1 {
		bottom -= n + 1
		c.drawNow(a.Sub(0, bottom, a.Width(), n+1), columns[:n])
	}
	top := 1 + 2*air
	c.drawSteps(a.Sub(0, top, a.Width(), bottom-top-air))
}

// half returns the columns of a side's text. Its flag stands two columns before them.
func (c comparison) half(side int) (x, width int) {
	const between = 4
	width = min((c.sides[ours].Width-gutter-between)/2, 70)
	return gutter + side*(width+between), width
}

func (c comparison) drawSteps(a cells.Area) {
	s, y := c.sides[ours], 0
	pairs := c.pairs(a.Height())
	if room := a.Height() - len(pairs); room > 0 {
		shared := s.collect(min(s.step, c.firstDiff[ours]-1), -1, room-min(len(pairs), 1))
		for _, r := range slices.Backward(shared) {
			s.drawGutter(a.Row(y), r, r.step == s.step)
			a.Put(gutter, y, s.choose(a.Width()-gutter, s.brief(r)), looks.Plain)
			if r.step != s.step {
				a.Row(y).Restyle(func(cells.Look) cells.Look { return looks.Dim })
			}
			y++
		}
		if len(pairs) > 0 {
			s.Heading(a.Row(y), s.tr(firstDifference), "", looks.Plain)
			y++
		}
	}
	for i, p := range pairs {
		c.drawPair(a.Row(y+i), p)
	}
}

func (c comparison) drawPair(a cells.Area, p pair) {
	look := cells.Bold
	if p.same() {
		look = looks.Dim
	}
	c.drawRow(a, columnText(p.at, timeEnd-1), [2]status{{p.forms[theirs], look}, {p.forms[ours], look}})
	for side, s := range c.sides {
		if p.forms[side] != nil {
			x, _ := c.half(side)
			sign, look := s.flag(p.rows[side])
			a.Put(x-2, 0, sign, look)
		}
	}
	if s := c.sides[ours]; p.rows[ours].step == s.step {
		a.Put(0, 0, s.Sign.Cursor, looks.Accent|cells.Bold)
	}
}

func (c comparison) drawNow(a cells.Area, columns []column) {
	s := c.sides[ours]
	s.Heading(a, s.tr(nowTitle), "", looks.Plain)
	for y, col := range columns {
		actors, renamed := c.counterparts(col)
		if renamed {
			col.name = s.tr(txt.PaneStore)
		}
		both := [2]status{c.sides[theirs].statusOf(actors), s.statusOf(col.actors)}
		if sameText(both[theirs].forms, both[ours].forms) {
			both[theirs].look, both[ours].look = looks.Dim, looks.Dim
		}
		c.drawRow(a.Row(y+1), cells.FitMiddle(col.name, timeEnd, s.Sign.Ellipsis), both)
	}
}

// drawRow draws a label in the gutter and a text on each side.
func (c comparison) drawRow(a cells.Area, label string, texts [2]status) {
	a.Put(timeEnd-cells.Width(label), 0, label, looks.Dim)
	for side, s := range c.sides {
		x, width := c.half(side)
		a.Put(x, 0, s.choose(width, texts[side].forms), texts[side].look)
		if side == ours {
			a.Put(x-3, 0, s.Sign.Column, looks.Dim)
		}
	}
}
