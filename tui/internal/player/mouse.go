package player

import (
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
)

// Mouse implements [screen.Screen]. The wheel scrolls a long card or the code, and otherwise
// steps or turns the dial. A click goes to a step or a variant, or chooses in the card.
func (p *Player) Mouse(x, y, wheel int) {
	if p.run == nil || p.Prompt().Active || p.staging == blanked {
		return
	}
	f := p.frame()
	p.duel.grip = 0
	switch at := f.At(x, y); {
	case wheel != 0:
		p.wheel(f, at, wheel)
	case at.Enter:
		p.app.Perform(p.enterKey())
	case at.Card:
		if p.shows(route.KindDial) {
			p.duel.grip = at.Y
		}
		f.Page.Click(at.X, at.Y)
	case at.Option > 0:
		p.runView().Choose(at.Option - 1)
	case p.mode == onBoard:
	case at.Variant != "" && at.Variant != p.variant && !p.inMaterial():
		p.switchTo(at.Variant, nil)
	case at.Step > 0 && (at.Step <= p.step || !p.hidesFuture()):
		p.MoveTo(at.Step)
	}
}

// Drag implements [screen.Dragger]. The dial follows the mouse, also when that leaves its row.
func (p *Player) Drag(x int) {
	if p.duel.grip > 0 && p.shows(route.KindDial) {
		p.frame().Page.Click(x-1, p.duel.grip)
	}
}

func (p *Player) wheel(f *runscreen.Frame, at runscreen.Target, by int) {
	switch {
	case at.Card && p.dialog != nil:
		p.scrollDialog(p.dialog, by)
	case at.Card && (p.showsPane() || f.Page.Above+f.Page.Below > 0):
		p.settings.Scroll = p.scrolledCard(by)
	case at.Code:
		p.settings.CodeScroll = f.CodeScrolled(by)
	default:
		p.stepBy(by)
	}
}
