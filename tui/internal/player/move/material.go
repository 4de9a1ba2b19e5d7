package move

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/tui/internal/player/runs"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
)

var textDetour = i18n.New("This is the narrated run “%s”; q leads back.", "这是方案“%s”的讲解；按 q 返回。")

// ShowExhibit shows a screen of the material that has no steps.
func (m *Mover) ShowExhibit(s *route.Screen) {
	m.CancelRun()
	m.UncoverRun()
	m.display.ResetForMaterial()
	m.display.Pause()
	m.display.ClearPointer()
	m.cursor.EnterExhibit()
	m.visit(s)
	if s.Kind == route.KindDial {
		m.takeDialRun(s)
	}
}

func (m *Mover) visit(s *route.Screen) {
	m.cursor.Visit(s)
	m.learner.Visit(s)
	m.display.SetGrip(0)
}

// SetDial turns the shown dial to a position, from 0, or to its nearest end.
func (m *Mover) SetDial(position int) {
	s := m.cursor.Visited()
	position = max(0, min(position, len(m.variants.Material().Duel.Values)-1))
	m.cursor.SetDial(s.Round, position)
	m.display.ScrollCardTo(0)
	m.takeDialRun(s)
	if s.Round == catalog.AttackPhase {
		m.learner.TryAttack(position)
	}
}

// takeDialRun shows the run at a dial's position.
func (m *Mover) takeDialRun(dial *route.Screen) {
	m.takeDuelRun(dial.Round, m.cursor.Dial(dial))
	m.cursor.RestOnFirstStop()
	m.LoadBeside()
}

// takeDuelRun makes a duel's run the shown one. It leaves the cursor to its caller.
func (m *Mover) takeDuelRun(round string, position int) {
	setup := catalog.Setup{Lesson: m.variants.LessonID(), Variant: catalog.RunName(round, position)}
	run := &runs.Run{Prepared: m.variants.Material().Runs(round)[position], Setup: setup}
	m.loader.Keep(run)
	m.take(setup.Variant, run)
	m.display.ClearSearch()
}

// showStop puts the cursor on a stop of a round. Unless the user is in that round already, the dials choose the run.
func (m *Mover) showStop(s *route.Screen) {
	r := m.cursor.DuelRun()
	if r == nil || m.cursor.OnExhibit() {
		m.cursor.StopComparing()
		m.display.ResetForMaterial()
	}
	if r == nil || m.cursor.OnExhibit() || r.RoundName != s.Round {
		m.CancelRun()
		m.cursor.LeaveExhibit()
		m.takeDuelRun(s.Round, m.cursor.Dial(s))
	}
	m.ToStep(m.cursor.DuelRun().Result().Stops[s.Stop])
	m.LoadBeside()
}

// showLastStop shows the last stop of the duel's fix or, if it has none, of its attack.
func (m *Mover) showLastStop() {
	for _, round := range []string{catalog.FixPhase, catalog.AttackPhase} {
		for _, s := range slices.Backward(m.cursor.Graph().Screens) {
			if s.Kind == route.KindWhy && s.Round == round {
				m.showStop(s)
				return
			}
		}
	}
}

// moveInDuelRun finds the screen for the cursor's new step in a duel's run.
func (m *Mover) moveInDuelRun(r *runscreen.DuelRun) {
	if s, _ := m.cursor.Here(); s.Kind == route.KindWhy && s.Round == r.RoundName {
		m.visit(s)
	} else {
		m.arrive(s)
	}
}

// Detour leaves the material for a variant's opening, says so, and then calls then.
func (m *Mover) Detour(variant string, then func()) {
	m.SwitchTo(variant, func() {
		m.cursor.BeginDetour()
		m.ToStep(0)
		m.app.Notify(textDetour, catalog.LabelIn(m.variants.Lesson(), variant))
		then()
	})
}

// ToMaterial returns from a detour.
func (m *Mover) ToMaterial() { m.arrive(m.cursor.Visited()) }
