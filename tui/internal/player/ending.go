package player

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
	"github.com/lockstep-sim/lockstep/tui/internal/score"
)

var (
	textScore      = i18n.New("%d of %d right", "答对 %d/%d 题")
	textRemember   = i18n.New("Remember", "本课要点")
	textDone       = i18n.New("Lesson done. Remember", "本课学完了。要点")
	textNthDone    = i18n.New("Lesson %d done. Remember", "第 %d 课学完了。要点")
	textSummary    = i18n.New("Summary", "小结")
	textNextLesson = i18n.New("next lesson", "下一课")
	textMinutes    = i18n.New("%d min", "%d 分钟")
	textNext       = i18n.New("next: %s", "接下来：%s")
	textUnchanged  = i18n.New("back to the lesson", "回到本课")
	textLeave      = i18n.New("leave the lesson", "离开本课")
	textToScore    = i18n.New("your score", "看成绩")
)

// finish records that the user has seen the variant to its end.
func (p *Player) finish() {
	if p.run.trial == nil {
		p.app.Progress.Finish(p.lesson, p.variant)
		p.settle(p.isUnasked)
	}
}

func (p *Player) toEnd() { p.MoveTo(p.timeline().Len() + 1) }

// standsAlone reports whether the lesson is a user's file or a real library's recording, which
// no other lesson follows.
func (p *Player) standsAlone() bool { return p.app.FromFile(p.lesson.ID) || p.imitation() != "" }

// atLessonEnding reports whether the summary is shown, and no variant lies between it and the ending.
func (p *Player) atLessonEnding() bool {
	if !p.atEnd() || p.run.trial != nil {
		return false
	}
	next := p.target(p.wayOn())
	for next.Leg != "" {
		next = p.target(next.Skip)
	}
	return next.Kind == route.KindEnding
}

// end describes the ending of the lesson, or the summary of a run.
func (p *Player) end(ofLesson bool) *runscreen.End {
	e := &runscreen.End{Lesson: ofLesson, Unchecked: p.run.trial != nil || p.standsAlone()}
	if right, answered := p.score(); answered > 0 {
		e.Score = p.tr(textScore, right, answered)
	}
	e.Done = p.app.Progress.Lesson(p.lesson.ID).Done && !p.standsAlone()
	switch nth := slices.Index(p.app.Library.Path(), p.lesson.ID) + 1; {
	case p.standsAlone():
		e.Title = p.tr(textSummary)
	case !e.Done:
		e.Title = p.tr(textRemember)
	case nth > 0:
		e.Title = p.tr(textNthDone, nth)
	default:
		e.Title = p.tr(textDone)
	}
	return e
}

// onFix returns an action that, at a lesson's ending, is about the fix that the ending shows. That
// need not be the route's last variant.
func (p *Player) onFix(act func()) func() {
	return func() {
		if p.shows(route.KindRemember) {
			p.showLastStop()
		}
		pair := p.run.Recording.Focus.Pair
		if !p.atLessonEnding() || len(pair) == 0 || pair[1] == p.variant {
			act()
			return
		}
		p.switchTo(pair[1], func() {
			p.MoveTo(p.timeline().Len())
			act()
		})
	}
}

func (p *Player) endsCourse() bool { return !p.presenting() && p.app.EndsPath(p.lesson.ID) }

// toOrigin returns from an own variant to where the change was made.
func (p *Player) toOrigin() {
	origin, step := p.run.setup.Variant, 0
	if p.duelRunOf(origin) != nil && p.duel.kind == route.KindDial {
		p.toMaterial()
		return
	}
	if p.origin.variant == origin {
		step = p.origin.step
	}
	p.switchTo(origin, func() { p.MoveTo(step) })
}

// onwardFromEnd returns the way out of a summary.
func (p *Player) onwardFromEnd() onward {
	if p.run.trial != nil {
		return p.along(p.wayOn(), p.toOrigin)
	}
	if !p.atLessonEnding() {
		return p.along(p.wayOn(), p.toNextScreen)
	}
	if p.duel.aside && !route.HasVariants(p.legs) {
		return p.onwardTo(textUnchanged, p.toMaterial)
	}
	return p.onwardFromLesson()
}

// onwardFromLesson returns the way out of a lesson's ending.
func (p *Player) onwardFromLesson() onward {
	if p.imitation() != "" {
		return p.onwardTo(textUnchanged, p.toImitation)
	}
	if path, ok := p.app.Opener().(*score.Path); ok {
		return p.onwardOnPath(path)
	}
	if p.endsCourse() {
		return p.onwardTo(textToScore, func() {
			p.cancelAll()
			score.AfterLesson(p.app)
		})
	}
	if next, ok := p.app.NextLesson(p.lesson.ID); ok {
		return onward{p.lessonLabels(next), func() {
			if p.presenting() {
				p.loader.staging = presented
			}
			p.app.OpenInstead(next.ID)
		}}
	}
	if p.standsAlone() && len(p.route()) > 0 {
		again := func() route.Way { return p.graph().Screen(route.Ending).Next }
		return p.along(again(), func() { p.follow(again) })
	}
	return p.onwardTo(textLeave, p.leave)
}

// onwardOnPath leads to the next lesson of an approach, and after the last one to its lock.
func (p *Player) onwardOnPath(path *score.Path) onward {
	labels := []string{p.tr(textNext, p.tr(score.ReadLock)), p.tr(textGoOn)}
	next, ok := path.After(p.lesson.ID)
	if ok {
		labels = p.lessonLabels(next)
	}
	return onward{labels, func() {
		if ok && p.presenting() {
			p.loader.staging = presented
		}
		p.leave()
		path.GoOn(p.lesson.ID)
	}}
}

// lessonLabels announces the next lesson, with its minutes if the library knows them.
func (p *Player) lessonLabels(next catalog.Lesson) []string {
	labels := []string{p.tr(textNext, next.Title), p.tr(textNextLesson)}
	if n := p.app.Library.Minutes(next.ID); n > 0 {
		labels = slices.Insert(labels, 0, labels[0]+p.app.Theme.Sign.Separator+p.tr(textMinutes, n))
	}
	return labels
}
