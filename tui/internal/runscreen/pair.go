package runscreen

import (
	"cmp"
	"slices"
	"strings"
	"time"

	model "github.com/lockstep-sim/lockstep/internal/model/layout"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/tui/internal/card"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/figure"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// labelRows is the number of spare rows that go to the figures of a pair before any is left empty.
const labelRows = 2

// pair is what stands above the card of an ending or a comparison.
type pair struct {
	ask    string
	halves []half       // one or two
	table  *scene.Table // replaces the halves, unless it is nil
}

// half is one variant of a pair.
type half struct {
	Variant
	step, until int            // of its scene: the one to draw, and the last one to leave room for
	at          int64          // the time of the step shown
	answer      scene.Headline // empty if the run has no scene
	queue       []scene.Queuer // replaces its figure, unless it is nil
}

// paired reports whether the screen shows variants side by side.
func (v *View) paired() bool { return v.Beside != nil || v.endsLesson() && v.ending() != nil }

// layOutPair puts the card below the pair. The figures give way before the card's last rows
// do; what still does not fit goes into the card.
func (f *Frame) layOutPair() {
	v, p := f.view, pair{}
	need := f.card.Height(card.Dense)
	if v.Beside != nil {
		p, need = v.comparison(), v.layoutOf(v.Shown).cards[card.Dense]+1
	} else {
		p = *v.ending()
	}
	defer f.keepSeat(need)
	room, seat := v.Height-2, v.layoutOf(v.Shown).seat
	if f.layOutFigures(p, min(room-need, seat.row-1)) || f.layOutFigures(p, room-need) ||
		f.layOutFigures(p, room-min(need, leastCard+1)) {
		return
	}
	lines := v.pairLines(p, v.Width-2*margin)
	if len(lines)+2+need <= room {
		lines = slices.Concat([]cells.Line{nil}, lines, []cells.Line{nil})
	}
	if len(lines)+min(need, leastCard) > room {
		f.card.Prepend(v.pairLines(p, f.card.Width())...)
		lines = nil
	}
	f.top, f.body = 1+len(lines), func(a cells.Area) { a.PutLines(margin, 1, lines) }
}

// keepSeat moves a card that needs so many rows down to its usual place, or as near as it fits.
func (f *Frame) keepSeat(need int) {
	seat := f.view.layoutOf(f.view.Shown).seat
	f.top, f.card.Least = max(f.top, min(seat.row, f.bottom-need)), seat.rows
}

// pairLines returns a pair without its figures.
func (v *View) pairLines(p pair, width int) []cells.Line {
	lines := v.askLines(p, width)
	if p.table != nil {
		return append(lines, tableLines(v.Theme, v.Lang, p.table, width)...)
	}
	for _, h := range p.halves {
		lines = append(lines, v.heading(h, width)...)
	}
	return lines
}

func (v *View) askLines(p pair, width int) []cells.Line {
	if p.ask == "" {
		return nil
	}
	return cells.Wrap(cells.Line{{Text: p.ask, Look: looks.Title}}, width)
}

// heading returns a variant's sign and name on a rule, which ends with the time at which its figure stops,
// and below that its answer.
func (v *View) heading(h half, width int) []cells.Line {
	answer := headlineLines(v.Theme, v.Lang, h.answer, width, false)[0]
	sign, look := v.signOf(h.Variant)
	at := " " + i18n.Duration(time.Duration(h.at))
	width -= cells.Width(at)
	line := cells.Line{{Text: sign + v.nameOf(h.Variant, width-cells.Width(sign)-1) + " ", Look: look | cells.Bold}}
	rule := strings.Repeat(v.Sign.Rule, max(width-line.Width(), 0))
	return []cells.Line{append(line, cells.Span{Text: rule, Look: looks.Ghost}, cells.Span{Text: at, Look: looks.Dim}), answer}
}

// layOutFigures sets the halves side by side with their figures, if those fit in room rows.
func (f *Frame) layOutFigures(p pair, room int) bool {
	v := f.view
	width := (v.Width-1)/max(len(p.halves), 1) + 1 // neighbours share a blank column
	lacksScene := func(h half) bool { return h.Run.Scene == nil }
	if p.table != nil || width-2*margin < figure.MinBareWidth || slices.ContainsFunc(p.halves, lacksScene) {
		return false
	}
	width = min(width, v.Width)
	ask := v.askLines(p, v.Width-2*margin)
	for _, density := range []figure.Density{figure.Thick, figure.Spaced, figure.Tight} {
		if density == figure.Thick && v.Height < tallScreen {
			continue
		}
		o := figure.Options{Theme: v.Theme, Lang: v.Lang, Width: width - 2*margin, Density: density, Bare: true}
		rows, wordy := 0, false
		for _, h := range p.halves {
			o.Until, wordy = h.until, wordy || h.Run.Layout.Wordy
			rows = max(rows, cmp.Or(len(h.queue), figure.Height(h.Run.Layout, o)))
		}
		spare := room - len(ask) - 2 - rows
		if spare < 0 {
			continue
		}
		air := func() int { // an empty row, while there are any
			if wordy && (density == figure.Tight || spare <= labelRows) { // the labels need them
				return 0
			}
			n := min(spare, 1)
			spare -= n
			return n
		}
		first, last, afterAsk, afterAnswer := air(), air(), min(len(ask), 1)*air(), air()
		y := 1 + first + len(ask) + afterAsk
		o.Spare = spare
		bare := v.bareFigures(p.halves, o)
		figures := bare.figures
		for i, h := range p.halves {
			rows = max(rows, cmp.Or(len(h.queue), figures[i].Height()))
		}
		f.top = y + 2 + afterAnswer + rows + last
		f.body = func(a cells.Area) {
			a.PutLines(margin, 1+first, ask)
			for i, h := range p.halves {
				x := i * (v.Width - width)
				a.PutLines(x+margin, y, v.heading(h, o.Width))
				if area := a.Sub(x+margin, y+2+afterAnswer, width-2*margin, rows); h.queue != nil {
					figure.Queue(area, h.queue, figure.Options{Theme: v.Theme, Lang: v.Lang})
				} else {
					figures[i].Draw(area, figure.Cursor{Step: h.step})
				}
			}
			if len(p.halves) > 1 && !bare.shared && p.halves[1].queue == nil {
				v.markOtherScale(a, y)
			}
		}
		return true
	}
	return false
}

// markOtherScale says near the right half's heading, which is in row y, that its time runs differently.
func (v *View) markOtherScale(a cells.Area, y int) {
	mark := cells.Span{Text: "(" + v.tr(model.OtherScale) + ")", Look: looks.Dim}
	if !putIfBlank(a, v.Width, y+1, mark) && !putIfBlank(a, v.Width, y-1, mark) && !putIfBlank(a, v.Width, y+2, mark) {
		a.Put(v.Width-margin-cells.Width(mark.Text)-1, y+1, " "+mark.Text, mark.Look)
	}
}

// putIfBlank writes a text from a column on, or as near as the edge allows, unless it would touch another.
// It reports whether it did.
func putIfBlank(a cells.Area, x, y int, s cells.Span) bool {
	width := cells.Width(s.Text)
	x = min(x, a.Width()-margin-width)
	for i := x - figure.LabelGap; i < x+width+figure.LabelGap; i++ {
		if text, _ := a.At(i, y); strings.TrimSpace(text) != "" {
			return false
		}
	}
	a.Put(x, y, s.Text, s.Look)
	return true
}
