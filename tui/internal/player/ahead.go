package player

import (
	"context"
	"slices"
	"sync/atomic"

	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
)

// pendingRun is a run that is loading. Two jobs may wait for it: the first to have its turn makes it.
type pendingRun struct {
	setup catalog.Setup
	run   atomic.Pointer[loaded]
}

// known returns the run of a variant if it has been loaded, and otherwise nil.
func (p *Player) known(variant string) *loaded { return p.loader.known[idOf(p.setupOf(variant))] }

// unloaded returns the variants of the route that have yet to be loaded, the next ones first.
func (p *Player) unloaded() []string {
	all := route.Of(p.lesson)
	i := slices.Index(all, p.variant) + 1
	return slices.DeleteFunc(slices.Concat(all[i:], all[:i]), func(name string) bool {
		_, failed := p.unloadable[name]
		return failed || p.known(name) != nil
	})
}

// loadAhead loads the rest of the route, one variant at a time. Runs that the user waits for go first.
func (p *Player) loadAhead() {
	missing := p.unloaded()
	loading := p.busy(slotAhead) || p.busy(slotRun) || p.busy(slotBeside)
	if p.run == nil || len(missing) == 0 || loading {
		return
	}
	l, ahead := p.loader, &pendingRun{setup: p.setupOf(missing[0])}
	p.ahead = ahead
	p.start(slotAhead, func(ctx context.Context) func() {
		run, err := l.load(ctx, ahead)
		return func() {
			p.tookAhead(ahead.setup, run, err)
			p.loadAhead()
		}
	})
}

// LoadRoute loads the rest of the route synchronously, for use without a terminal.
func (p *Player) LoadRoute(ctx context.Context) {
	p.cancel(slotAhead)
	for _, name := range p.unloaded() {
		setup := p.setupOf(name)
		run, err := p.loader.load(ctx, &pendingRun{setup: setup})
		p.tookAhead(setup, run, err)
	}
}

// tookAhead keeps a run for later. Its error shows once the user gets to the variant.
func (p *Player) tookAhead(setup catalog.Setup, run *loaded, err error) {
	if err != nil {
		p.unloadable[setup.Variant] = false
		return
	}
	p.loader.known[idOf(setup)] = run
	if p.step == 0 { // nothing has been drawn yet that a layout for all variants could move
		p.layouts.Forget()
	}
}

// prepareRounds prepares the duel's runs in the background.
func (p *Player) prepareRounds() {
	if m := p.duel.material; m != nil {
		p.start(slotRounds, func(ctx context.Context) func() {
			m.PrepareAll(ctx)
			return func() {}
		})
	}
}

// afterRound calls then once the runs of a screen are prepared, which is at once for most.
func (p *Player) afterRound(s *route.Screen, then func()) {
	m := p.duel.material
	if s == nil || s.Round == "" || m.Ready(s.Round) {
		then()
		return
	}
	p.start(slotRun, func(context.Context) func() {
		m.Runs(s.Round)
		return then
	})
}
