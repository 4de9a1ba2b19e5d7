package player

import (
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
		signs = route.SignsAt(v.Shown.Run.OnRoute, v.Board.Result().Stops)[s.Stop]
	}
	for _, i := range signs {
		sign := &v.Shown.Run.Signs[i]
		if (!p.app.Progress.Knows(string(sign.Kind)) || p.teaching[s.ID] == sign.Kind) && v.ShowsSign(*sign) {
			return sign
		}
	}
	return nil
}

// learn records that the user has seen the screen's sign, on leaving that screen.
func (p *Player) learn() {
	if sign := p.taughtSign(p.runView()); sign != nil {
		s, _ := p.here()
		p.teaching[s.ID] = sign.Kind
		p.app.Progress.Learn(string(sign.Kind))
	}
}
