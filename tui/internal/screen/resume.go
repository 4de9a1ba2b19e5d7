package screen

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
)

var (
	beginText    = i18n.New("begin", "开始")
	againText    = i18n.New("see it again", "再看一遍")
	goOnAt       = i18n.New("go on at %s", "从 %s 继续")
	goOnWithMove = i18n.New("go on with your move", "接着出招")
	goOnWithIt   = i18n.New("go on with %s", "接着看 %s")
)

// Resume returns where the learner goes on with a lesson, and the words for doing so.
func (a *App) Resume(lesson catalog.Lesson) (link catalog.Link, text string) {
	p := a.Progress.Lesson(lesson.ID)
	at, missing := p.Resume, p.Missing(lesson)
	_, own := p.FindOwn(at.Variant)
	_, listed := catalog.FindVariant(lesson, at.Variant)
	switch {
	case (own || listed) && at.Step > 0:
		return catalog.Link{Lesson: lesson.ID, Variant: at.Variant, Step: at.Step}, goOnAt.Format(a.Lang, at.Time)
	case p.Done:
		return catalog.Link{Lesson: lesson.ID}, againText.In(a.Lang)
	case len(p.Seen) > 0 && missing != "":
		for _, leg := range route.Legs(lesson, catalog.MovesOf(a.Library, lesson.ID)) {
			if leg.Move != nil && leg.Move.Before == missing {
				return catalog.Link{Lesson: lesson.ID, Variant: leg.Name()}, goOnWithMove.In(a.Lang)
			}
		}
		return catalog.Link{Lesson: lesson.ID, Variant: missing}, goOnWithIt.Format(a.Lang, catalog.LabelIn(lesson, missing))
	}
	return catalog.Link{Lesson: lesson.ID}, beginText.In(a.Lang)
}
