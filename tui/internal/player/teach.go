package player

import (
	"maps"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/layout"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
)

// teaching says at which steps of each run its unseen signs are explained. It lasts as long as the
// player, so that going back finds the same stops, also in an earlier variant.
type teaching map[visit]map[int]layout.First

// visit is a run, and the step at which the user has entered it.
type visit struct {
	run     *loaded
	opening int
}

// unseen returns the signs of a run that the user has not been taught.
func (p *Player) unseen(run *runscreen.Prepared) []layout.First {
	return slicex.Filter(run.Signs, func(s layout.First) bool { return !p.app.Progress.Knows(string(s.Kind)) })
}

func (p *Player) teaches() bool {
	return !p.presenting && !p.comparing && !p.settings.Messages && p.run.Scene != nil
}

// withSigns adds the stops at which signs are explained to the halts of the shown run.
func (p *Player) withSigns(halts []route.Halt) []route.Halt {
	if !p.teaches() {
		return halts
	}
	here := visit{p.run, p.opening}
	if p.teaching[here] == nil {
		signs := p.unseen(p.run.Prepared)
		p.teaching[here] = map[int]layout.First{}
		firsts := slicex.Map(signs, func(s layout.First) int { return p.run.Scene.Steps[s.Step].Event })
		for i, step := range route.Teach(firsts, halts) {
			if step != route.Untaught {
				p.teaching[here][step] = signs[i]
			}
		}
	}
	for step := range p.teaching[here] {
		if i, found := slices.BinarySearchFunc(halts, step, func(h route.Halt, step int) int { return h.Step - step }); !found {
			halts = slices.Insert(halts, i, route.Halt{Step: step})
		}
	}
	return halts
}

// taughtSign returns the sign that the screen explains, or nil. A move shows a whole run at once,
// so it explains the latest sign, which is nearest to the cause.
func (p *Player) taughtSign() *layout.First {
	switch t := p.turn; {
	case !p.teaches():
	case t != nil && t.Struck && t.Step == t.LastStep():
		if signs := p.unseen(t.Run()); len(signs) > 0 {
			return &signs[len(signs)-1]
		}
	case t == nil && !p.atEnd():
		p.halts() // brings the teaching up to date
		if sign, ok := p.teaching[visit{p.run, p.opening}][p.step]; ok {
			return &sign
		}
	}
	return nil
}

// learn records that the user has seen the screen's sign, on leaving that screen. No other run
// explains it again.
func (p *Player) learn() {
	sign := p.taughtSign()
	if sign == nil || !p.runView().ShowsSign(*sign) {
		return
	}
	p.app.Progress.Learn(string(sign.Kind))
	for other, signs := range p.teaching {
		if other != (visit{p.run, p.opening}) || p.turn != nil {
			maps.DeleteFunc(signs, func(_ int, s layout.First) bool { return s.Kind == sign.Kind })
		}
	}
}
