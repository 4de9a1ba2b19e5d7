package screen

import (
	"slices"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/route"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/uitext"
)

var (
	beginText  = i18n.New("begin", "开始")
	againText  = i18n.New("see it again", "再看一遍")
	goOnAt     = i18n.New("go on at %s", "从 %s 继续")
	goOnBreak  = i18n.New("go on: break it", "接着复现问题")
	goOnFix    = i18n.New("go on: fix it", "接着修复")
	goOnWithIt = i18n.New("go on with %s", "接着看 %s")
)

var goOnWithPhase = map[catalog.PhaseKind]i18n.Text{
	catalog.PhaseCode:    i18n.New("on to the code", "接着看代码"),
	catalog.PhaseRun:     uitext.GoOn,
	catalog.PhaseAttack:  goOnBreak,
	catalog.PhasePuzzle:  goOnBreak,
	catalog.PhasePatches: goOnFix,
	catalog.PhaseBoards:  goOnFix,
	catalog.PhaseFix:     i18n.New("on to the fix", "接着看修复效果"),
}

// Resume returns where the learner goes on with a lesson, and the words for doing so.
func (a *App) Resume(lesson catalog.Lesson) (link catalog.Link, text string) {
	p := a.Progress.Lesson(lesson.ID)
	at, missing := p.Resume, p.Missing(lesson)
	_, own := p.FindOwn(at.Variant)
	_, listed := catalog.FindVariant(lesson, at.Variant)
	phases := a.Library.Phases(lesson.ID)
	phase := FindPhase(phases, at.Variant)
	switch {
	case (own || listed) && at.Step > 0:
		return catalog.Link{Lesson: lesson.ID, Variant: at.Variant, Step: at.Step}, goOnAt.Format(a.Lang, at.Time)
	case phase.Name != "":
		return catalog.Link{Lesson: lesson.ID, Variant: phase.Name}, goOnWithPhase[phase.Kind].In(a.Lang)
	case !own && !listed && at.Variant != "" && at.Step == 0 && !route.HasVariants(phases): // a puzzle has replaced that phase
		return catalog.Link{Lesson: lesson.ID, Variant: catalog.AttackPhase}, goOnBreak.In(a.Lang)
	case p.Done:
		return catalog.Link{Lesson: lesson.ID}, againText.In(a.Lang)
	case len(p.Seen) > 0 && missing != "" && route.HasVariants(phases):
		i := slices.Index(phases, catalog.Phase{Kind: catalog.PhaseVariant, Name: missing}) - 1
		if i >= 0 && phases[i].Kind != catalog.PhaseVariant {
			return catalog.Link{Lesson: lesson.ID, Variant: phases[i].Name}, goOnWithPhase[phases[i].Kind].In(a.Lang)
		}
		return catalog.Link{Lesson: lesson.ID, Variant: missing}, goOnWithIt.Format(a.Lang, catalog.LabelIn(lesson, missing))
	}
	return catalog.Link{Lesson: lesson.ID}, beginText.In(a.Lang)
}

// FindPhase returns the phase that a link or a resume point names in place of a variant, or the zero value.
func FindPhase(phases []catalog.Phase, name string) catalog.Phase {
	for _, phase := range phases {
		if phase.Name == name && phase.Kind != catalog.PhaseVariant {
			return phase
		}
	}
	switch name { // stored progress names these in lessons that lack them
	case catalog.FixPhase:
		return FindPhase(phases, catalog.PatchPhase)
	case catalog.PatchPhase:
		return FindPhase(phases, catalog.AttackPhase)
	}
	return catalog.Phase{}
}
