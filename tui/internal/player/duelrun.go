package player

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

// duelRunOf returns the duel's run that has a name, or nil if it is a variant's or the material is not loaded.
func (p *Player) duelRunOf(name string) *runscreen.DuelRun {
	round, position, ok := catalog.ParseRunName(name)
	m := p.duel.material
	if !ok || m == nil || m.Duel == nil || m.Duel.Rounds[round] == nil || position >= len(m.Duel.Rounds[round].Positions) {
		return nil
	}
	return &runscreen.DuelRun{Material: m, RoundName: round, Position: position}
}

// duelRun returns the shown run if it is a duel's, without any change. Otherwise it returns nil.
func (p *Player) duelRun() *runscreen.DuelRun {
	if p.run == nil || p.run.trial != nil || p.showsPoster() {
		return nil
	}
	return p.duelRunOf(p.run.setup.Variant)
}

// takeDuelRun makes a duel's run the shown one. It leaves the cursor to its caller.
func (p *Player) takeDuelRun(round string, position int) {
	setup := catalog.Setup{Lesson: p.lesson.ID, Variant: catalog.RunName(round, position)}
	run := &loaded{Prepared: p.duel.material.Runs(round)[position], setup: setup}
	p.loader.known[idOf(setup)] = run
	p.take(setup.Variant, run)
	p.search = screen.TextSearch{}
}

// showStop puts the cursor on a stop of a round. Unless the user is in that round already, the dials choose the run.
func (p *Player) showStop(s *route.Screen) {
	r := p.duelRun()
	if r == nil || p.mode == onBoard {
		p.stopComparing()
		p.settings = runscreen.Settings{}
	}
	if r == nil || p.mode == onBoard || r.RoundName != s.Round {
		p.cancelRun()
		p.mode = reading
		p.takeDuelRun(s.Round, p.duel.dials.Position(p.duel.material.Duel, s))
	}
	p.MoveTo(p.duelRun().Result().Stops[s.Stop])
	p.loadBeside()
}

// showLastStop shows the last stop of the duel's fix or, if it has none, of its attack.
func (p *Player) showLastStop() {
	for _, round := range []string{catalog.FixLeg, catalog.AttackLeg} {
		for _, s := range slices.Backward(p.graph().Screens) {
			if s.Kind == route.KindWhy && s.Round == round {
				p.showStop(s)
				return
			}
		}
	}
}

// moveInDuelRun completes a move of the cursor in a duel's run, which has no summary.
func (p *Player) moveInDuelRun(r *runscreen.DuelRun) {
	p.step = p.shownStep()
	p.origin = bookmark{variant: p.variant, step: p.step}
	p.duel.dials[r.RoundName] = r.Position
	if s, _ := p.locateStop(r, p.step); s.Kind == route.KindWhy && s.Round == r.RoundName {
		p.visit(s)
	} else {
		p.arrive(s)
	}
}

// locateStop returns the screen of the last stop up to a step of a duel's run, or else of the first, and whether
// the step is that stop. A run without stops is seen only on its dial.
func (p *Player) locateStop(r *runscreen.DuelRun, step int) (last *route.Screen, on bool) {
	stops := r.Result().Stops
	last = p.graph().Screen(p.graph().Start)
	for _, s := range p.graph().Screens {
		switch {
		case s.Round != r.RoundName:
		case s.Kind == route.KindDial:
			last = s
		case len(stops) > 0 && (s.Stop == 0 || stops[s.Stop] <= step):
			last, on = s, stops[s.Stop] == step
		}
	}
	return last, on
}

// beforeFirstStop reports whether the user has stepped back beyond the first stop of a duel's run.
func (p *Player) beforeFirstStop() bool {
	r := p.duelRun()
	return r != nil && p.mode != onBoard && p.step < r.Result().Stops[0]
}

// labelOf returns what the user calls a variant or a duel's run.
func (p *Player) labelOf(name string) string {
	r := p.duelRunOf(name)
	switch {
	case r == nil:
		return catalog.LabelIn(p.lesson, name)
	case r.HasDial():
		return i18n.Sprintf("%s, %s", "%s，%s", r.Round().Label, r.Duel.Values[r.Position]).In(p.app.Lang)
	}
	return r.Round().Label.In(p.app.Lang)
}

// duelCounterpart names the run to compare a duel's run with: the attack without the patch or, before any
// patch, the harmless one.
func (p *Player) duelCounterpart(r *runscreen.DuelRun) string {
	if s, _ := p.here(); p.isAfter(s, catalog.AttackLeg) {
		return catalog.RunName(catalog.AttackLeg, r.Duel.Attack().PlayedPosition(r.Position))
	}
	return catalog.RunName(catalog.AttackLeg, 0)
}
