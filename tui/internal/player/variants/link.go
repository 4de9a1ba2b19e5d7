package variants

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

// resolve finds the variant and the leg that a link opens. A link to just a lesson opens its route.
// In place of a variant, a link can name a leg.
func (vs *Set) resolve(link catalog.Link) {
	leg := findLeg(vs.legs, link.Variant)
	if _, listed := catalog.FindVariant(vs.lesson, link.Variant); listed {
		leg = ""
	} else if leg != "" {
		link.Variant = ""
	}
	if len(vs.lesson.Variants) > 0 {
		variant, bare := route.Start(vs.lesson, link)
		if bare && leg == "" && vs.legs != nil {
			leg = findLeg(vs.legs, vs.legs[0].Name)
		}
		link.Variant = variant
	}
	vs.link, vs.linkedLeg = &link, leg
}

// findLeg returns the leg that a link names in place of a variant, or "".
func findLeg(legs []catalog.Leg, name string) string {
	if name == string(route.Remember) && !route.HasVariants(legs) {
		return name
	}
	return screen.FindLeg(legs, name).Name
}

// Link returns where to start, or nil after [Set.DropLink].
func (vs *Set) Link() *catalog.Link { return vs.link }

// DropLink records that the link has been followed or abandoned.
func (vs *Set) DropLink() { vs.link = nil }

// LinkedLeg returns the leg to show in place of the link's run, or "".
func (vs *Set) LinkedLeg() string { return vs.linkedLeg }

// LinkedSetup returns the run that the link names.
func (vs *Set) LinkedSetup() catalog.Setup {
	s := vs.SetupOf(vs.link.Variant)
	s.Change.If = slices.Concat(s.Change.If, vs.link.If)
	s.Change.Set = slices.Concat(s.Change.Set, vs.link.Set)
	return s
}

// LinkNeedsMaterial reports whether the link's route leads to a sheet or a duel.
func (vs *Set) LinkNeedsMaterial() bool {
	_, _, linksDuelRun := catalog.ParseRunName(vs.LinkedSetup().Variant)
	return vs.legs != nil && (vs.linkedLeg != "" || linksDuelRun || route.HasVariants(vs.legs))
}

// AwaitsRoute reports whether a lesson with legs is loading its first screen, whose keys are not known yet.
func (vs *Set) AwaitsRoute() bool { return vs.legs != nil && vs.link != nil }
