package player

import (
	"context"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/timeline/moment"
)

var textNoSuchInstant = i18n.New(
	"No step at %s; this is the last one before it.",
	"%s 处没有步骤；这里是它之前的最后一步。")

// Activate implements [screen.Worker]. Jobs do not survive under another base screen, so
// it starts them again. It does not retry a run that failed to load.
func (p *Player) Activate() {
	p.closeDialog()
	p.cancelAll()
	p.playing = false
	p.takeReloaded()
	switch {
	case p.link != nil:
		p.fetch(slotRun, p.linked(), p.showLinked)
	case p.err == nil:
		p.want = p.variant
		p.loadBeside()
		if p.loader.known[idOf(p.run.setup)] != p.run {
			p.runAgain()
		}
	}
	p.loadAhead()
	p.watch()
}

// Load loads and shows the first run synchronously, for use without a terminal. It returns
// the library's error.
func (p *Player) Load(ctx context.Context) error {
	if p.link != nil {
		p.cancel(slotRun)
		run, err := p.loader.load(ctx, &pendingRun{setup: p.linked()})
		if err == nil {
			p.loader.known[idOf(run.setup)] = run
		}
		p.showLinked(run, err)
	}
	return p.err
}

// linked returns the run that the link names.
func (p *Player) linked() catalog.Setup {
	s := p.setupOf(p.link.Variant)
	s.Change.If = slices.Concat(s.Change.If, p.link.If)
	s.Change.Set = slices.Concat(s.Change.Set, p.link.Set)
	return s
}

// showLinked shows the first run at the link's instant.
func (p *Player) showLinked(run *loaded, err error) {
	link := p.link
	p.link = nil
	if err != nil {
		p.fail(err)
		return
	}
	step, exact, err := moment.Find(run.Trace, link.At)
	switch {
	case err != nil:
		p.app.Notice = err.Error()
	case !exact:
		p.notify(textNoSuchInstant, link.At)
	case link.At == "":
		step = min(link.Step, run.Timeline.Len())
	}
	if run.trial != nil && run.trial.Step == 0 {
		p.app.Notice = p.words(run.trial.Effect)
	}
	if link.Before {
		step--
	}
	p.show(p.keep(run), run, step)
}

// show replaces the run on the screen.
func (p *Player) show(variant string, run *loaded, step int) {
	if variant != p.variant {
		p.before = p.variant
	}
	p.variant, p.want, p.run, p.err = variant, variant, run, nil
	p.playing, p.naming.Active = false, false
	p.closeDialog()
	p.translateName()
	p.opening = noOpening
	p.place(step)
	p.search.Origin = p.step
	p.findAgain()
	p.loadBeside()
}

// fail shows an error instead of the wanted run, and closes everything that needs a run.
func (p *Player) fail(err error) {
	p.variant, p.run, p.err = p.want, nil, err
	p.playing, p.search.Active, p.naming.Active = false, false, false
	p.closeDialog()
	p.cancel(slotBeside)
	p.app.CloseOverlays()
}
