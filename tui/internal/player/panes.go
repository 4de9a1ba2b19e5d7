package player

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

var (
	textNoFigure = i18n.New("no room for the picture of this run", "终端太小，放不下全景图")
	textTooLong  = i18n.New("this run has no picture: it has more than %d steps", "超过 %d 步，无法画成全景图")
)

func (p *Player) showsPane() bool { return p.settings.Pane != runscreen.NoPane || p.settings.Enlarged }

func (p *Player) closePane() {
	p.settings.Pane, p.settings.Enlarged, p.settings.Scroll = runscreen.NoPane, false, 0
}

// nextPane goes to the next (by = 1) or previous (by = -1) pane. The story comes after the last.
func (p *Player) nextPane(by runscreen.PaneKind) {
	p.settings.Pane, p.settings.Scroll = (p.settings.Pane+runscreen.NumPanes+by)%runscreen.NumPanes, 0
}

func (p *Player) toggleEnlarged() { p.settings.Enlarged, p.settings.Scroll = !p.settings.Enlarged, 0 }

// showRun removes whatever covers the figure or the diagram, and reports whether anything did.
func (p *Player) showRun() bool {
	covered := p.settings.Enlarged || p.settings.Code != runscreen.NoCode || p.comparing()
	p.settings.Enlarged, p.settings.Code = false, runscreen.NoCode
	p.stopComparing()
	p.loadBeside()
	return covered
}

func (p *Player) toggleMessages() {
	switch p.showRun(); {
	case p.runView().Shown.Run.Scene == nil:
		p.notify(textTooLong, scene.MaxSteps)
	case !p.runView().HasFigure():
		p.notify(textNoFigure)
	default:
		p.settings.Messages = !p.settings.Messages
	}
}

// nextCode shows the difference from the previous variant, if any, then the lock's file,
// and then the run again.
func (p *Player) nextCode() {
	s := &p.settings
	switch differs := p.runView().HasDifference(); {
	case s.Code == runscreen.NoCode && differs:
		s.Code = runscreen.CodeDifference
	case s.Code == runscreen.NoCode, s.Code == runscreen.CodeDifference && differs:
		s.Code = runscreen.CodeFile
	default:
		s.Code = runscreen.NoCode
	}
	s.Enlarged, s.CodeScroll = false, 0
}

// scrolls reports whether the user has chosen a pane or the code, which the page keys then scroll.
func (p *Player) scrolls() bool { return p.showsPane() || p.settings.Code != runscreen.NoCode }

// scroll scrolls the chosen pane or the code by rows. Without either it moves the cursor.
func (p *Player) scroll(by int) {
	switch {
	case p.showsPane():
		p.settings.Scroll = p.scrolledCard(by)
	case p.scrolls():
		p.settings.CodeScroll = p.frame().CodeScrolled(by)
	default:
		p.stepBy(by)
	}
}

// scrolledCard returns the card's first row after scrolling by some rows.
func (p *Player) scrolledCard(by int) int {
	page := p.frame().Page
	return page.Above + max(-page.Above, min(by, page.Below))
}

// turnPage scrolls by a page or, without a chosen pane, follows the route.
func (p *Player) turnPage(direction int, along func()) {
	switch {
	case p.showsPane():
		p.scroll(direction * p.times() * p.frame().Room())
	case p.scrolls():
		p.scroll(direction * p.times() * p.app.Height / 2)
	default:
		along()
	}
}

// shiftLanes pages the message diagram, which it shows first.
func (p *Player) shiftLanes(direction int) {
	if covered := p.showRun(); covered || !p.runView().ShowsMessages() {
		p.settings.Messages = true
		if p.app.Count == 0 {
			return
		}
	}
	first, name, ok := p.runView().Trace().ShiftLanes(direction, p.app.Count)
	if !ok {
		p.notify(txt.AllShown)
		return
	}
	p.settings.FirstLane = first
	p.notify(txt.FirstClient, name)
}

// cancelRun gives up the runs that are loading and stays with the one shown.
func (p *Player) cancelRun() {
	p.closeDialog()
	p.cancel(slotRun)
	p.want = p.variant
	if p.busy(slotBeside) {
		p.stopComparing()
		p.loadBeside()
	}
}

// back undoes the first of these: a typed count, a pane, the code or a comparison, an own
// variant, a visit to the narrated variants, the player.
func (p *Player) back() {
	switch {
	case p.app.Count > 0:
	case p.run == nil:
		p.leave()
	case p.showsPane():
		p.closePane()
	case p.showRun():
	case p.run.trial != nil && p.mode != onBoard:
		p.toOrigin()
	case p.duel.aside:
		p.toMaterial()
	default:
		p.leave()
	}
}

func (p *Player) leave() {
	p.closeDialog()
	p.cancelAll()
	p.app.Pop()
}
