package player

import (
	"cmp"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
)

var (
	textAside = i18n.New("This is the narrated run “%s”; q leads back.", "这是方案“%s”的讲解；按 q 返回。")
)

// narrated is what the player keeps of the narrated variants while it shows the material.
type narrated struct {
	last string   // the one that was shown last
	pair []string // see [catalog.Focus]
}

// narratedVariant returns the variant that is nearest to the user's screen of the material: the
// lesson's fix once the lock is mended, and otherwise its mistake.
func (p *Player) narratedVariant() string {
	names := p.narrated.pair
	if len(names) == 0 {
		names = route.Of(p.lesson)
	}
	d := p.duel.material.Duel
	switch s, _ := p.here(); {
	case route.HasVariants(p.legs):
		return cmp.Or(p.narrated.last, names[0])
	case d.RightPatch() < 0:
	case p.isAfter(s, catalog.PatchLeg), s.Kind == route.KindVerdict && s.Patch == d.RightPatch():
		return names[len(names)-1]
	}
	return names[0]
}

// stepAside leaves the material for a variant's opening, says so, and then calls then.
func (p *Player) stepAside(variant string, then func()) {
	p.switchTo(variant, func() {
		p.duel.aside = true
		p.MoveTo(0)
		p.notify(textAside, catalog.LabelIn(p.lesson, variant))
		then()
	})
}

// toVariants opens the nearest narrated variant or, after a count, that one.
func (p *Player) toVariants() {
	switch all, n := p.variants(), p.app.Count; {
	case n == 0:
		p.stepAside(p.narratedVariant(), p.listVariants)
	case n > len(all):
		p.notify(textNoSuchVariant, len(all))
	default:
		p.stepAside(all[n-1], p.listVariants)
	}
}

// toMaterial returns from the narrated variants.
func (p *Player) toMaterial() { p.arrive(p.graph().Screen(p.duel.screen)) }
