package player

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/panel"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// dialog is what the lower part of the screen says and which keys it takes. It never
// blocks: any other key of the player closes it and then acts as usual.
type dialog struct {
	panel       func() *panel.Panel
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
	p.dialog, p.playing = d, false
	if !d.unrequested {
		p.settings.Enlarged = false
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

// shownDialog returns the open dialog, or else the question at the cursor, or else nil.
func (p *Player) shownDialog() *dialog {
	if p.run == nil {
		return nil
	}
	if q := p.question(); q != nil && p.dialog == nil && !p.presenting && !p.search.Active && !p.settings.Enlarged {
		return p.ask(q)
	}
	return p.dialog
}

func (p *Player) newPanel(title string, look cells.Look) *panel.Panel {
	return panel.New(p.app.Theme, p.app.Width, title, look)
}

// dialogKeys returns a dialog's keys, with the arrows if it has a use for them.
func (p *Player) dialogKeys(d *dialog) []screen.Key {
	switch {
	case d.move != nil:
		arrows := screen.LineKeys(txt.HintChoose, d.move)
		if d.asks {
			arrows[0].Hints = nil // digits are quicker
		}
		return append(arrows, d.keys...)
	case !d.unrequested && p.hiddenRows(d) > 0:
		return append(screen.LineKeys(hintReadOn, func(by int) { p.scrollDialog(d, by) }), d.keys...)
	default:
		return d.keys
	}
}

func (p *Player) hiddenRows(d *dialog) int { return d.panel().Hidden(p.frame().Panel().H) }

func (p *Player) scrollDialog(d *dialog, by int) {
	if d.move != nil {
		d.move(by)
		return
	}
	d.scroll = max(0, min(d.scroll+by, p.hiddenRows(d)))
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
	p.open(&dialog{keys: []screen.Key{p.closeKey(txt.HintBack)}, panel: func() *panel.Panel {
		b := p.newPanel(p.tr(title), look)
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
func unhinted(k screen.Key) screen.Key {
	k.Hints = nil
	return k
}
