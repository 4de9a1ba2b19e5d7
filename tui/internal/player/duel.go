package player

import (
	"cmp"
	"context"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/tui/internal/progress"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

var (
	textMaterialFails = i18n.New("Only the narrated variants run: %s", "只能运行带讲解的方案：%s")
	textCatchUp       = i18n.New("The ending needs this run, which you have not seen yet.", "小结会用到这个方案，先看一遍。")
)

// duel is the user's position in the lesson's material. It lasts as long as the player, so going
// back finds the dials and the patches as they were.
type duel struct {
	material *runscreen.Material // nil if the player does not need it, or it has failed
	screen   route.ID            // the last one shown
	kind     route.Kind          // of that screen
	dials    route.Dials
	visited  map[int]bool // the positions of the attack's dial
	tried    map[int]bool // the patches
	aided    bool         // a screen has given the winning attack away
	judged   bool         // a screen has given the right patch away, so no later choice counts
	aside    bool         // the user has left for the narrated variants, and can return
	noFuture bool         // the user has hidden the later steps of its runs
	grip     int          // the card's row in which the mouse was pressed on a dial; 0 for none
}

// newDuel returns a duel at its start. Answers that were shown before count only for a learner who had
// already answered, and may win again or correct a choice.
func newDuel(store *progress.Store, id string) duel {
	before := store.Lesson(id)
	return duel{
		dials: route.Dials{}, visited: map[int]bool{0: true}, tried: map[int]bool{},
		aided:  store.Shown(id, catalog.AttackLeg) && !before.Broke,
		judged: store.Shown(id, catalog.PatchLeg) && before.Answers[catalog.PatchLeg] == "",
	}
}

// linkedLeg returns the leg that a link names in place of a variant, or "".
func linkedLeg(legs []catalog.Leg, name string) string {
	if name == string(route.Remember) && !route.HasVariants(legs) {
		return name
	}
	return screen.FindLeg(legs, name).Name
}

// fetchMaterial loads the lesson's material if the link's route has any, and then calls then.
// If that fails, the route leads through the narrated variants.
func (p *Player) fetchMaterial(then func()) {
	_, _, linksDuelRun := catalog.ParseRunName(p.linked().Variant)
	if p.legs == nil || p.linkedLeg == "" && !linksDuelRun && !route.HasVariants(p.legs) {
		then()
		return
	}
	lib, id, leg := p.app.Library, p.lesson.ID, p.linkedLeg
	p.start(slotRun, func(ctx context.Context) func() {
		m, err := lib.Material(ctx, id)
		var material *runscreen.Material
		if err == nil {
			material = runscreen.PrepareMaterial(m, lib.Source)
			material.Runs(leg)
		}
		return func() {
			p.duel.material, p.app.Notice = material, "" // the notice was about keys that came too early
			if err != nil {
				p.linkedLeg = ""
				p.notify(textMaterialFails, err.Error())
			}
			then()
			p.prepareRounds()
			p.loadAhead()
		}
	})
}

// board returns what the user sees on a board.
func (p *Player) board() *runscreen.Board {
	d := &p.duel
	s := p.graph().Screen(d.screen)
	b := &runscreen.Board{Screen: s, Visited: d.visited, Tried: d.tried, Unaided: !d.aided && !p.presenting()}
	b.Material = d.material
	if s.Kind == route.KindDial {
		b.RoundName, b.Position = s.Round, d.dials.Position(b.Duel, s)
	}
	return b
}

// shows reports whether the user is on a kind of board.
func (p *Player) shows(kind route.Kind) bool { return p.mode == onBoard && p.duel.kind == kind }

// showsPoster reports whether the user is on a board that covers the run.
func (p *Player) showsPoster() bool { return p.mode == onBoard && !p.shows(route.KindDial) }

// inMaterial reports whether the user is on a board or in a duel's run.
func (p *Player) inMaterial() bool { return p.mode == onBoard || p.duelRun() != nil }

// showBoard shows a screen of the material that is no stop.
func (p *Player) showBoard(s *route.Screen) {
	p.cancelRun()
	p.showRun()
	p.settings = runscreen.Settings{}
	p.mode, p.playback.on, p.quiz.pointer = onBoard, false, 0
	p.visit(s)
	switch s.Kind {
	case route.KindDial:
		p.takeDialRun()
	case route.KindVerdict:
		p.duel.tried[s.Patch] = true
	case route.KindRemember:
		p.app.Progress.SetDone(p.lesson.ID)
		p.settle(func(string) bool { return true })
	}
}

// takeDialRun shows the run at the dial's position. The dial draws all of it; the cursor, at which
// the user can change the run, rests on its first stop, or else on its first step.
func (p *Player) takeDialRun() {
	b := p.board()
	p.takeDuelRun(b.RoundName, b.Position)
	p.step = min(1, p.timeline().Len())
	if stops := b.Result().Stops; len(stops) > 0 {
		p.step = stops[0]
	}
	p.loadBeside()
}

// visit records that the user has come to a screen of the material.
func (p *Player) visit(s *route.Screen) {
	d := &p.duel
	d.screen, d.kind, d.aside, d.grip = s.ID, s.Kind, false, 0
	d.aided = d.aided || p.isAfter(s, catalog.AttackLeg)
	p.keepShown(s)
	p.rememberLeg(s)
}

// keepShown records the answers that a screen gives away, so that they earn nothing on a later visit.
func (p *Player) keepShown(s *route.Screen) {
	d := p.duel.material.Duel
	if d == nil {
		return
	}
	isVerdict := s.Kind == route.KindVerdict
	isAfterPatch := s.Kind == route.KindRemember || len(d.Patches) > 0 && p.isAfter(s, catalog.PatchLeg)
	if len(d.Patches) > 0 && (isVerdict && d.Patches[s.Patch].Right || isAfterPatch) {
		p.duel.judged = true
		p.app.Progress.SetShown(p.lesson.ID, catalog.PatchLeg)
	}
	showsWin := s.Kind == route.KindWhy && s.Leg == catalog.AttackLeg && d.EarnsStar(p.duelRun().Position)
	if isVerdict || isAfterPatch || showsWin {
		p.duel.aided = p.duel.aided || !p.app.Progress.Lesson(p.lesson.ID).Broke
		p.app.Progress.SetShown(p.lesson.ID, catalog.AttackLeg)
	}
}

// isAfter reports whether a screen of the material comes after a leg.
func (p *Player) isAfter(s *route.Screen, leg string) bool {
	index := func(name string) int {
		return slices.IndexFunc(p.legs, func(l catalog.Leg) bool { return l.Name == name })
	}
	return s.Kind == route.KindRemember || index(s.Leg) > index(leg)
}

// setDial turns the dial to a position, or to its nearest end.
func (p *Player) setDial(position int) {
	b := p.board()
	position = max(0, min(position, len(b.Duel.Values)-1))
	p.duel.dials[b.Screen.Round], p.settings.Scroll = position, 0
	p.takeDialRun()
	if b.Screen.Round != catalog.AttackLeg {
		return
	}
	p.duel.visited[position] = true
	switch wins := b.Duel.EarnsStar(position); {
	case wins && b.Unaided:
		p.app.Progress.SetBroke(p.lesson.ID)
	case wins:
		p.duel.aided = true
		p.app.Progress.SetShown(p.lesson.ID, catalog.AttackLeg)
	}
}

// showAttack gives a winning position away.
func (p *Player) showAttack() {
	p.duel.aided = true
	p.app.Progress.SetShown(p.lesson.ID, catalog.AttackLeg)
	b := p.board()
	p.setDial(cmp.Or(b.Duel.Edge, b.Round().Shown))
}

// choosePatch shows the verdict on a patch. The right one counts like a right answer, and a wrong one costs nothing.
func (p *Player) choosePatch(i int) {
	b := p.board()
	if b.Duel.Patches[i].Right && !p.duel.judged && !p.presenting() {
		p.quiz.mended = true
		p.app.Progress.Answer(p.lesson.ID, catalog.PatchLeg, true)
	}
	p.showBoard(p.graph().Screen(b.Screen.Choices[i].To))
}

// shiftOnBoard turns the dial, highlights a patch or scrolls, whichever the screen has.
func (p *Player) shiftOnBoard(by int) {
	switch b := p.board(); {
	case b.Screen.Kind == route.KindDial:
		p.setDial(b.Position + by)
	case b.Screen.Kind == route.KindMend:
		if p.quiz.pointer == 0 && p.frame().Folded { // the first patch is open already
			p.quiz.pointer = 1
		}
		p.pointAt(len(b.Screen.Choices))(by)
	default:
		p.settings.Scroll = p.scrolledCard(by)
	}
}

// onwardOnBoard returns what enter does on a board.
func (p *Player) onwardOnBoard() onward {
	switch b := p.board(); {
	case b.Screen.Kind == route.KindRemember:
		return p.onwardFromLesson()
	case b.Screen.Show != nil && !b.Result().Breaks:
		return p.along(b.Screen.Show, p.showAttack)
	case p.quiz.pointer > 0:
		i := p.quiz.pointer - 1
		return p.onwardTo(b.Screen.Choices[i].Label, func() { p.choosePatch(i) })
	default:
		return p.along(p.wayOn(), p.toNextScreen)
	}
}

// skipLeg leaves the current leg, and says why if that leads back to a variant.
func (p *Player) skipLeg() {
	way := func() route.Way {
		s, _ := p.here()
		return s.Skip
	}
	if len(p.edge(way()).Unless) > 0 {
		p.notify(textCatchUp)
	}
	p.follow(way)
}
