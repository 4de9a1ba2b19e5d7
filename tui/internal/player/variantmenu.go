package player

import (
	"fmt"
	"slices"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/card"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/player/display"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

var (
	textVariants      = i18n.New("%d variants, same instant", "%d 个方案，同一时刻")
	textNoSuchVariant = i18n.New("this lesson has %d variants", "本课只有 %d 个方案")
)

const (
	fewVariants = 3  // up to this many need no menu
	menuRows    = 7  // more variants than this take further columns
	menuColumn  = 36 // cells
)

// nextOrNthVariant switches to the next variant or, after a count, to that one.
func (p *Player) nextOrNthVariant() {
	switch all, n := p.variants.Names(), p.app.Count; {
	case n == 0:
		p.flipBy(1)
	case n > len(all):
		p.app.Notify(textNoSuchVariant, len(all))
	default:
		p.flip(all[n-1])
	}
}

// toVariants opens the nearest narrated variant or, after a count, that one.
func (p *Player) toVariants() {
	switch all, n := p.variants.Names(), p.app.Count; {
	case n == 0:
		p.mover.Detour(p.cursor.NarratedVariant(), p.listVariants)
	case n > len(all):
		p.app.Notify(textNoSuchVariant, len(all))
	default:
		p.mover.Detour(all[n-1], p.listVariants)
	}
}

// flipBy switches to the next (by = 1) or previous (by = -1) variant.
func (p *Player) flipBy(by int) { p.flip(p.variants.After(p.cursor.Wanted(), by)) }

// flip switches to a variant, and lists the variants if there are many.
func (p *Player) flip(variant string) {
	p.mover.SwitchTo(variant, p.listVariants)
	p.listVariants() // also while it loads, so that the list does not flicker
}

// listVariants opens the menu of a lesson with many variants. Any other key closes it.
func (p *Player) listVariants() {
	if len(p.variants.Names()) <= fewVariants || p.cursor.Presenting() || p.cursor.Comparing() || p.display.Scrolls() {
		return
	}
	p.display.Open(&display.Dialog{Card: p.variantCard, Unrequested: true, Keys: []screen.Key{
		screen.Action(i18n.New("next; 3v the third", "下一个；3v 第三个"), p.nextOrNthVariant, "v"),
		screen.Action(i18n.New("previous", "上一个"), func() { p.flipBy(-1) }, "V"),
		screen.Action(i18n.New("close the list", "关闭列表"), p.display.CloseDialog, "enter", "esc", "space", "pgdown"),
	}})
}

func (p *Player) variantCard() *card.Card {
	all := p.variants.Names()
	b := p.display.NewCard(p.app.Text(textVariants, len(all)), looks.Title)
	columns := max(1, min((len(all)+menuRows-1)/menuRows, b.Width()/menuColumn))
	rows, width := (len(all)+columns-1)/columns, min(b.Width()/columns, 2*menuColumn)
	for row := range rows {
		var line cells.Line
		for i := row; i < len(all); i += rows {
			line = append(line, p.variantCell(b, i+1, all[i], width)...)
		}
		b.Item(line, nil, slices.Index(all, p.cursor.Wanted())%rows == row, func(x int) {
			if i := row + x/width*rows; i < len(all) {
				p.flip(all[i])
			}
		})
	}
	b.Gap()
	// Every description gets the room of the longest, so that the list stays in place.
	var shown []cells.Line
	most := 0
	for _, v := range p.variants.Lesson().Variants {
		lines := p.app.Theme.Markdown(v.Text, b.Measure())
		most = max(most, len(lines))
		if v.Name == p.variants.SetupOf(p.cursor.Wanted()).Variant && !(v.Spoiler && p.learner.HidesVerdict(v.Name)) {
			shown = lines
		}
	}
	b.Add(shown...)
	b.Add(make([]cells.Line, most-len(shown))...)
	return b
}

func (p *Player) variantCell(b *card.Card, number int, variant string, width int) cells.Line {
	pointer, look := b.Pointer(variant == p.cursor.Wanted())
	sign, signLook := p.sign(variant)
	line := cells.Line{
		pointer,
		{Text: fmt.Sprintf("%2d ", number), Look: looks.Accent},
		{Text: card.Pad(sign, cells.Width(p.app.Theme.Sign.Yes)+1), Look: signLook},
	}
	room := width - line.Width()
	name := cells.FitMiddle(catalog.LabelIn(p.variants.Lesson(), variant), room-1, p.app.Theme.Sign.Ellipsis)
	return append(line, cells.Span{Text: card.Pad(name, room), Look: look})
}

// sign returns the sign of a variant, which is empty while it is hidden.
func (p *Player) sign(variant string) (string, cells.Look) {
	v, ok := catalog.FindVariant(p.variants.Lesson(), variant)
	switch {
	case !ok:
		return p.app.Theme.Sign.Own, looks.Yours
	case p.learner.HidesVerdict(variant):
		return "", looks.Plain
	default:
		return p.app.Theme.Verdict(v.Verdict)
	}
}
