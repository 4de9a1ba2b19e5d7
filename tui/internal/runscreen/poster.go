package runscreen

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/tui/internal/card"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/codeview"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// poster holds the rows above the card of a board without a run.
type poster []posterRow

type posterRow struct {
	line  cells.Line
	gap   gapKind // 0 for a row that must stay
	patch int     // that a click chooses, from 1; 0 for none
}

// gapKind ranks the empty rows of a poster. Those of a lower kind are left out first.
type gapKind int

const (
	stripGap gapKind = iota + 1
	innerGap
	topGap
	partGap
)

// posterWidth limits a poster on a wide screen, in cells.
const posterWidth = 116

func (p *poster) add(lines ...cells.Line) {
	for _, l := range lines {
		*p = append(*p, posterRow{line: l})
	}
}

func (p *poster) gap(kind gapKind) { *p = append(*p, posterRow{gap: kind}) }

// squeeze leaves out empty rows until the poster fits a height, and reports whether it does.
func (p *poster) squeeze(height int) bool {
	for kind := stripGap; kind <= partGap && len(*p) > height; kind++ {
		*p = slices.DeleteFunc(*p, func(r posterRow) bool { return r.gap == kind })
	}
	return len(*p) <= height
}

func (p *poster) lines() []cells.Line {
	return slicex.Map(*p, func(r posterRow) cells.Line { return r.line })
}

func (v *View) poster(width int) (p poster) {
	p.gap(topGap)
	switch b := v.Board; b.Screen.Kind {
	case route.KindCode:
		sheet := b.Sheets[b.Screen.Sheet]
		p.add(v.say(sheet.Title, looks.Title, width)...)
		v.addBlocks(&p, sheet.Blocks, width)
	case route.KindMend:
		v.addPatches(&p, width)
	case route.KindVerdict:
		v.addStrips(&p, width)
		v.addPatch(&p, b.Screen.Patch, width)
	default:
		v.addStrips(&p, width)
		if right := b.Duel.RightPatch(); right >= 0 {
			p.add(cells.Hang(cells.Line{
				{Text: v.Sign.Clean + " ", Look: looks.Good}, {Text: v.tr(catalog.NoProof), Look: looks.Dim},
			}, width, 2)...)
			v.addPatch(&p, right, width)
		}
	}
	return p
}

func (v *View) addBlocks(p *poster, blocks []catalog.Block, width int) {
	for _, block := range blocks {
		p.gap(partGap)
		p.add(v.say(block.Caption, looks.Accent, width)...)
		p.add(codeview.Excerpt(block.Lines, width)...)
	}
}

func (v *View) posterCard(width int) *card.Card {
	switch b := v.Board; b.Screen.Kind {
	case route.KindCode:
		c := card.New(v.Theme, width, looks.Dim)
		v.addParagraph(c, b.Sheets[b.Screen.Sheet].Text.In(v.Lang))
		return c
	case route.KindMend:
		return v.mendCard(width)
	case route.KindVerdict:
		return v.verdictCard(width)
	default:
		return v.endCard(width)
	}
}

// layOutPoster puts the card in its usual seat, or as near as the poster allows. On a small screen
// the poster goes into the card, which is read page by page.
func (f *Frame) layOutPoster() {
	v, need := f.view, f.card.Height(card.Dense)
	p, room := v.poster(min(v.CardWidth()-2, posterWidth)), f.bottom-1
	if !p.squeeze(room-need) && len(p)+leastCard > room {
		f.top, f.body, f.card.Least = 1, func(cells.Area) {}, room
		f.card.PrependWith(func() { v.addPoster(f.card) })
		return
	}
	seat := v.lowestSeat(max(need, usualCard))
	if v.Height >= tallScreen {
		seat = v.seats(need)[0]
	}
	p.gap(partGap)
	if len(p)+need > room {
		p = p[:len(p)-1]
	}
	f.top = max(seat.row, 1+len(p))
	f.card.Least = seat.row + seat.rows - f.top
	f.body = func(a cells.Area) {
		a.PutLines(margin, 1, p.lines())
		f.aim(cells.NewRect(0, 1, v.CardWidth(), len(p)), func(_, y int) Target { return Target{Option: p[y].patch} })
	}
}

func (v *View) addPoster(c *card.Card) {
	shown := 0 // rows of the highlighted patch; its first must stay in view
	for _, r := range v.poster(c.Width())[1:] {
		if r.patch == 0 {
			c.Add(r.line)
			continue
		}
		if r.patch == v.Pointer {
			shown++
		}
		c.Item(r.line, nil, r.patch == v.Pointer && shown <= v.Height-4, func(int) { v.Choose(r.patch - 1) })
	}
}
