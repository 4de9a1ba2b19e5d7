package player

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/tui/internal/card"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// dialog is a card in place of the story, with the keys that it takes. It never
// blocks: any other key of the player closes it and then acts as usual.
type dialog struct {
	card        func() *card.Card
	keys        []screen.Key
	move        func(by int) // moves the choice of a menu; without it, the arrows scroll
	closed      func()       // optional
	asks        bool         // the screen must not give the outcome away
	persistent  bool         // it stays open while the user steps
	unrequested bool         // it opened unasked, so it leaves the arrows to the player
	scroll      int
}

// open replaces the dialog.
func (p *Player) open(d *dialog) {
	p.closeDialog()
	p.dialog, p.playback.on = d, false
	if !d.unrequested {
		p.closePane()
	}
}

func (p *Player) closeDialog() {
	d := p.dialog
	p.dialog = nil
	p.cancel(slotDialog)
	if d != nil && d.closed != nil {
		d.closed()
	}
}

// dismiss closes a dialog that does not last.
func (p *Player) dismiss() {
	if p.dialog != nil && !p.dialog.persistent {
		p.closeDialog()
	}
}

func (p *Player) newCard(title string, look cells.Look) *card.Card {
	return card.New(p.app.Theme, p.runView().CardWidth(), look, title)
}

// dialogKeys returns a dialog's keys, with the arrows if it has a use for them. The card's
// border has the hint for enter.
func (p *Player) dialogKeys(d *dialog) []screen.Key {
	keys := slices.Clone(d.keys)
	for i, k := range keys {
		if k.Names[0] == "enter" {
			keys[i] = unhinted(k)
		}
	}
	switch page := p.frame().Page; {
	case d.move != nil:
		arrows := screen.LineKeys(txt.HintChoose, d.move)
		if d.asks {
			arrows[0].Hints = nil // digits are quicker
		}
		return append(arrows, keys...)
	case !d.unrequested && page.Above+page.Below > 0:
		return append(screen.LineKeys(hintReadOn, func(by int) { p.scrollDialog(d, by) }), keys...)
	default:
		return keys
	}
}

func (p *Player) scrollDialog(d *dialog, by int) {
	if d.move != nil {
		d.move(by)
		return
	}
	d.scroll = p.scrolledCard(by)
}

// showError reports a failure below the run, or instead of it if there is none.
func (p *Player) showError(title i18n.Text, err error) {
	if p.run == nil {
		p.fail(err)
		return
	}
	p.showText(title, looks.Bad, err.Error())
}

// showText opens a dialog that only shows a text.
func (p *Player) showText(title i18n.Text, look cells.Look, text string) {
	p.open(&dialog{keys: []screen.Key{p.closeKey(txt.HintBack)}, card: func() *card.Card {
		b := p.newCard(p.tr(title), look)
		b.Say(text, looks.Plain)
		return b
	}})
}

func (p *Player) closeKey(text i18n.Text) screen.Key { return action(text, p.closeDialog, "esc", "q") }

// actionRank follows the rank of the arrows. Hints of one rank keep their order.
const actionRank = 15

// action returns a key with the same text in the help and in the footer.
func action(text i18n.Text, do func(), names ...string) screen.Key {
	return screen.Key{Names: names, Help: text, Do: do, Hints: []screen.Hint{{Rank: actionRank, Text: text}}}
}

// unhinted returns a key that the footer does not mention.
func unhinted(k screen.Key) screen.Key { return k.Ranked(0) }
