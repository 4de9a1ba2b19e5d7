package player

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/layout"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
)

// teaching holds the sign that each screen has explained, so that going back finds it again.
type teaching map[route.ID]layout.Kind

// taughtSign returns the sign that the view of the user's screen explains, or nil.
func (p *Player) taughtSign(v *runscreen.View) *layout.First {
	s, on := p.here()
	if !on || p.staging != alone {
		return nil
	}
	signs := s.Signs
	if s.Kind == route.KindWhy {
		signs = route.SignsAt(v.Shown.Run.OnRoute, v.DuelRun.Result().Stops)[s.Stop]
	}
	for _, i := range signs {
		sign := &v.Shown.Run.Signs[i]
		if s.Leg == catalog.FixLeg && inAttack(v.DuelRun.Material, sign.Kind) {
			continue // the user has been reading it for many screens
		}
		if (!p.app.Progress.Knows(string(sign.Kind)) || p.teaching[s.ID] == sign.Kind) && v.ShowsSign(*sign) {
			return sign
		}
	}
	return nil
}

// inAttack reports whether the winning attack has a kind of sign.
func inAttack(m *runscreen.Material, kind layout.Kind) bool {
	signs := m.Runs(catalog.AttackLeg)[m.Duel.Attack().Shown].Signs
	return slices.ContainsFunc(signs, func(s layout.First) bool { return s.Kind == kind })
}

// learn records that the user has seen the screen's sign, on leaving that screen.
func (p *Player) learn() {
	if sign := p.taughtSign(p.runView()); sign != nil {
		s, _ := p.here()
		p.teaching[s.ID] = sign.Kind
		p.app.Progress.Learn(string(sign.Kind))
	}
}
