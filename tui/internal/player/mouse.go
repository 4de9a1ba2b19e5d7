package player

import (
	"github.com/lockstep-sim/lockstep/lessons/engine/view/route"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

// Mouse implements [screen.Screen]. The wheel scrolls a long card or the code, and otherwise
// steps or turns the dial. A click goes to a step or a variant, or chooses in the card.
func (p *Player) Mouse(x, y, wheel int) {
	if p.cursor.Run() == nil || p.Prompt().Active || p.cursor.Blanked() {
		return
	}
	f := p.walker.Frame()
	p.display.SetGrip(0)
	switch at := f.At(x, y); {
	case wheel != 0:
		p.wheel(f, at, wheel)
	case at.Enter:
		p.app.Perform(p.enterKey())
	case at.Card:
		if p.cursor.Shows(route.KindDial) {
			p.display.SetGrip(at.Y)
		}
		f.Page.Click(at.X, at.Y)
	case at.Option > 0:
		p.walker.View().Choose(at.Option - 1)
	case p.cursor.Shows(route.KindPuzzle): // below a picture, only the footer has the tools
		if k := screen.FindKey(p.puzzleKeys(), p.app.HintedKeyAt(x, y)); k != nil {
			p.app.Perform(k)
		}
	case p.cursor.OnStaticScreen():
	case at.Variant != "" && at.Variant != p.cursor.Variant() && !p.cursor.InActivity():
		p.mover.SwitchTo(at.Variant, nil)
	case at.Step > 0 && (at.Step <= p.cursor.Step() || !p.display.HidesFuture()):
		p.mover.ToStep(at.Step)
	}
}

// Drag implements [screen.Dragger]. The dial follows the mouse, also when that leaves its row.
func (p *Player) Drag(x int) {
	if p.display.Grip() > 0 && p.cursor.Shows(route.KindDial) {
		p.walker.Frame().Page.Click(x-1, p.display.Grip())
	}
}

func (p *Player) wheel(f *runscreen.Frame, at runscreen.Target, by int) {
	switch {
	case at.Card && p.display.Dialog() != nil:
		p.walker.ScrollDialog(p.display.Dialog(), by)
	case at.Card && (p.display.ShowsPane() || f.Page.Above+f.Page.Below > 0):
		p.display.ScrollCardTo(p.walker.ScrolledCard(by))
	case at.Code:
		p.display.ScrollCodeTo(f.CodeScrolled(by))
	default:
		p.walker.StepBy(by)
	}
}
