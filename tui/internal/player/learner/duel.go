package learner

import (
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
)

// Exhibit returns the cursor's exhibit, with what the user has tried so far.
func (r *Record) Exhibit() *runscreen.Exhibit {
	s := r.cursor.Visited()
	b := &runscreen.Exhibit{Screen: s, Visited: r.visited, Tried: r.tried, Unaided: r.unaided()}
	b.Material = r.variants.Material()
	if s.Kind == route.KindDial {
		b.RoundName, b.Position = s.Round, r.cursor.Dial(s)
	}
	return b
}

func (r *Record) unaided() bool { return !r.attackShown && !r.cursor.Presenting() }

// Visit records that the user has come to a screen of the material.
func (r *Record) Visit(s *route.Screen) {
	r.attackShown = r.attackShown || r.variants.IsAfter(s, catalog.AttackPhase)
	r.keepShown(s)
	r.rememberPhase(s)
	switch s.Kind {
	case route.KindVerdict:
		r.tried[s.Patch] = true
	case route.KindRemember:
		r.app.Progress.SetDone(r.variants.LessonID())
		r.settle(func(string) bool { return true })
	}
}

// keepShown records the answers that a screen gives away, so that they earn nothing on a later visit.
func (r *Record) keepShown(s *route.Screen) {
	d := r.variants.Material().Duel
	if d == nil {
		return
	}
	isVerdict := s.Kind == route.KindVerdict
	isAfterPatch := r.variants.IsAfter(s, catalog.PatchPhase)
	if len(d.Patches) > 0 && (isVerdict && d.Patches[s.Patch].Right || isAfterPatch) {
		r.patchShown = true
		r.app.Progress.SetShown(r.variants.LessonID(), catalog.PatchPhase)
	}
	showsWin := s.Kind == route.KindWhy && s.Phase == catalog.AttackPhase && d.EarnsStar(r.cursor.DuelRun().Position)
	if isVerdict || isAfterPatch || showsWin {
		r.attackShown = r.attackShown || !r.app.Progress.Lesson(r.variants.LessonID()).Broke
		r.app.Progress.SetShown(r.variants.LessonID(), catalog.AttackPhase)
	}
}

// TryAttack records a position of the attack's dial. A winning one earns a star, unless it was given away.
func (r *Record) TryAttack(position int) {
	r.visited[position] = true
	switch wins := r.variants.Material().Duel.EarnsStar(position); {
	case wins && r.unaided():
		r.EarnStar()
	case wins:
		r.RevealAttack()
	}
}

// EarnStar records that the user has broken the lesson's lock.
func (r *Record) EarnStar() { r.app.Progress.SetBroke(r.variants.LessonID()) }

// RevealAttack records that the winning attack has been given away.
func (r *Record) RevealAttack() {
	r.attackShown = true
	r.app.Progress.SetShown(r.variants.LessonID(), catalog.AttackPhase)
}

// ChoosePatch records the choice of a patch, from 0. The first choice of a visit counts like an answer.
func (r *Record) ChoosePatch(i int) {
	if !r.patched && !r.patchShown && !r.cursor.Presenting() {
		r.patched, r.patchRight = true, r.variants.Material().Duel.Patches[i].Right
		r.app.Progress.Answer(r.variants.LessonID(), catalog.PatchPhase, r.patchRight)
	}
}
