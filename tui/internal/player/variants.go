package player

import (
	"context"

	"github.com/lockstep-sim/lockstep/tui/internal/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/runview"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// Activate implements [screen.Worker]. It does not retry a run that failed to load.
func (p *Player) Activate() {
	if p.err == nil {
		p.open()
	}
}

// Status implements [screen.Worker].
func (p *Player) Status() string {
	if !p.awaits() {
		return ""
	}
	return txt.Running.Format(p.app.Lang, p.want)
}

// Load loads and shows the run synchronously, for use without a terminal. It returns
// the library's error.
func (p *Player) Load(ctx context.Context) error {
	run, err := p.loader.load(ctx, p.wanted())
	p.opened(openedMsg{p.wanted(), run, err})
	return err
}

func (p *Player) wanted() runID { return runID{p.lesson.ID, p.want} }

// awaits reports whether the player shows one variant while another loads.
func (p *Player) awaits() bool { return p.run != nil && p.want != p.variant }

func (p *Player) switchVariant(by int) {
	p.want = catalog.VariantAfter(p.lesson, p.want, by).Name
	p.open()
}

// open shows the wanted run if it is cached, and otherwise starts loading it.
func (p *Player) open() {
	run, cmd := p.loader.request(p.wanted())
	if run != nil {
		p.show(run, nil)
	}
	p.app.Start(cmd)
}

// opened shows a loaded run if it is still wanted. An error closes the overlays and the
// search, which need a run.
func (p *Player) opened(msg openedMsg) {
	p.loader.finish(msg)
	if msg.id != p.wanted() {
		return
	}
	p.show(msg.run, msg.err)
	if msg.err != nil {
		p.app.CloseOverlays()
		p.search.Active = false
	}
}

// show switches to the wanted run and keeps the cursor at the same instant.
func (p *Player) show(run *runview.Run, err error) {
	before := p.part()
	if p.awaits() {
		if p.left == nil {
			p.left = map[string]int{}
		}
		p.left[p.variant] = p.step
		if err == nil {
			p.step = p.sameInstant(run)
		}
	}
	p.variant, p.run, p.err = p.want, run, err
	p.playing, p.settings.Scroll = false, 0
	if run != nil {
		p.step = min(p.step, run.Line.Len()+1)
	}
	p.comeFrom(before)
	p.findAgain()
}

// sameInstant returns the cursor's step in another variant. Returning without having moved
// restores the exact step. After finishing one variant, the user starts the next from the
// beginning.
func (p *Player) sameInstant(run *runview.Run) int {
	if step, ok := p.left[p.want]; ok {
		return step
	}
	if p.step == 0 || p.step >= p.line().Len() {
		return 0
	}
	return run.Line.SameInstant(p.line(), p.step)
}
