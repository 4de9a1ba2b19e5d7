package player

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/tui/internal/progress"
)

// remember records where to resume, from a step of a variant.
func (p *Player) remember() {
	if p.run.trial == nil {
		p.origin = bookmark{variant: p.variant, step: p.step}
	}
	switch {
	case p.duel.aside && !route.HasVariants(p.legs):
		p.rememberLeg(p.graph().Screen(p.duel.screen))
	case p.step == 0:
		p.rememberBeginning()
	case p.pastLastStop():
		p.setResume(progress.Resume{})
	default:
		p.setResume(progress.Resume{Variant: p.variant, Step: p.step, Time: p.now()})
	}
}

// rememberLeg records where to resume, from a screen of the material: at the start of its leg.
func (p *Player) rememberLeg(s *route.Screen) {
	switch {
	case s.Leg == p.legs[0].Name:
		p.rememberBeginning()
	case s.Kind == route.KindRemember:
		p.setResume(progress.Resume{})
	default:
		p.setResume(progress.Resume{Variant: s.Leg})
	}
}

// rememberBeginning drops the resume point, unless it is that of an earlier visit.
func (p *Player) rememberBeginning() {
	if p.underWay {
		p.setResume(progress.Resume{})
	}
}

func (p *Player) setResume(at progress.Resume) {
	p.underWay = true
	p.app.Progress.SetResume(p.lesson.ID, at)
	if slices.Contains(p.app.Library.Path(), p.lesson.ID) {
		p.app.Progress.SetLatest(p.lesson.ID)
	}
}
