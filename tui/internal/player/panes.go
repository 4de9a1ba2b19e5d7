package player

import (
	"github.com/lockstep-sim/lockstep/tui/internal/runview"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

func (p *Player) focusOn(f runview.Pane) { p.settings.Focus, p.settings.Scroll = f, 0 }

func (p *Player) moveFocus(by runview.Pane) {
	p.focusOn((p.settings.Focus + runview.NumPanes + by) % runview.NumPanes)
}

// scrollPane scrolls the focused pane by rows. In the lanes it moves the cursor.
func (p *Player) scrollPane(by int) {
	if p.settings.Focus == runview.PaneLanes {
		p.advance(by)
		return
	}
	p.settings.Scroll = p.frame().Scrolled(by)
}

func (p *Player) pageRows() int { return max(p.frame().Rect(p.settings.Focus).H-1, 1) }

func (p *Player) shiftLanes(direction int) {
	first, name, ok := p.frame().ShiftLanes(direction, p.app.Count)
	if !ok {
		p.app.Notice = txt.AllShown.In(p.app.Lang)
		return
	}
	p.settings.FirstLane = first
	p.app.Notice = txt.FirstClient.Format(p.app.Lang, name)
}

// back discards a typed count, or else shrinks an enlarged pane, or else closes the player.
func (p *Player) back() {
	switch {
	case p.app.Count > 0:
	case p.run != nil && p.frame().Enlarged():
		p.settings.Enlarged = false
		if p.frame().Enlarged() { // the pane does not fit beside the lanes
			p.focusOn(runview.PaneLanes)
		}
	default:
		p.loader.abandon()
		p.app.Pop()
	}
}

// Mouse focuses or scrolls the pane under the pointer. In the lanes, the wheel steps
// and a click goes to that row.
func (p *Player) Mouse(x, y, wheel int) {
	if p.run == nil || p.search.Active {
		return
	}
	f := p.frame()
	switch at, ok := f.PaneAt(x, y); {
	case wheel != 0 && ok && at != runview.PaneLanes:
		if at != p.settings.Focus {
			p.focusOn(at)
		}
		p.scrollPane(wheel)
	case wheel != 0:
		p.advance(wheel)
	case ok:
		p.focusOn(at)
		if step := f.StepAt(y); at == runview.PaneLanes && step >= 0 && (step <= p.step || !p.settings.HideFuture) {
			p.MoveTo(step)
		}
	}
}
