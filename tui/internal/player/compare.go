package player

import "slices"

// beside is the other half of a comparison. Its run is nil while it loads.
type beside struct {
	variant string
	run     *loaded
}

func (p *Player) toggleCompare() {
	on := !p.comparing
	p.closePane()
	p.showRun()
	p.comparing, p.presenting = on, false
	p.loadBeside()
}

// counterpart returns the variant to compare with: an own variant's origin, or else the
// variant shown before, or else the next one.
func (p *Player) counterpart() string {
	switch {
	case p.run.trial != nil:
		return p.run.setup.Variant
	case p.before != p.variant && slices.Contains(p.variants(), p.before):
		return p.before
	default:
		return p.variantAfter(1)
	}
}

// loadBeside brings the other half of a comparison up to date.
func (p *Player) loadBeside() {
	p.cancel(slotBeside)
	p.beside = beside{}
	p.comparing = p.comparing && p.needsVariants().IsZero()
	if !p.comparing {
		return
	}
	other := p.counterpart()
	p.fetch(slotBeside, p.setupOf(other), func(run *loaded, err error) {
		if err != nil {
			p.comparing = false
			p.showError(textCannotRun, err)
			return
		}
		p.beside = beside{other, run}
	})
}
