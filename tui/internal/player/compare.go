package player

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
)

// beside is the other half of a comparison. Its run is nil while it loads.
type beside struct {
	variant string
	run     *loaded
}

func (p *Player) toggleCompare() {
	on := !p.comparing()
	p.closePane()
	p.showRun()
	if on {
		p.staging = compared
	}
	p.loadBeside()
}

// counterpart returns the variant to compare with: an own variant's origin, or else the
// [scene.Counterpart] on the route, or else the next variant.
func (p *Player) counterpart() string {
	if p.run.trial != nil {
		return p.run.setup.Variant
	}
	if r := p.duelRun(); r != nil {
		return p.duelCounterpart(r)
	}
	names := p.route()
	if !slices.Contains(names, p.variant) {
		names = append(names, p.variant)
	}
	all := make([]scene.Variant, len(names))
	for i, name := range names {
		listed, _ := catalog.FindVariant(p.lesson, name)
		all[i] = scene.Variant{Variant: listed, Run: &scene.Run{}}
		if run := p.known(name); run != nil && run.Scene != nil {
			all[i].Run = run.Scene
		}
	}
	if i := scene.Counterpart(all, slices.Index(names, p.variant)); i != scene.None {
		return names[i]
	}
	names = p.variants()
	return names[(slices.Index(names, p.variant)+1)%len(names)]
}

// loadBeside brings the other half of a comparison up to date.
func (p *Player) loadBeside() {
	p.cancel(slotBeside)
	p.beside = beside{}
	if !p.needsVariants().IsZero() {
		p.stopComparing()
	}
	if !p.comparing() {
		return
	}
	other := p.counterpart()
	p.fetch(slotBeside, p.setupOf(other), func(run *loaded, err error) {
		if err != nil {
			p.stopComparing()
			p.showError(textVariantFails.With(other), err)
			return
		}
		p.beside = beside{other, run}
	})
}
