package player

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/progress"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

var (
	textScore      = i18n.New("You foresaw %d of %d.", "你猜对了 %d 题，共答 %d 题。")
	textFinish     = i18n.New("go on with %s", "接着看 %s")
	textNextLesson = i18n.New("next lesson: %s", "下一课：%s")
	textPathDone   = i18n.New("You have finished the path. Press q for all lessons and interview practice.", "入门路线学完了。按 q 查看全部课程和面试练习。")
)

// remember records how far the user has come.
func (p *Player) remember() {
	var resume progress.Resume
	switch {
	case p.step >= p.timeline().Len():
		if p.run.trial == nil {
			p.app.Progress.Finish(p.lesson, p.variant)
		}
	case p.step > 0:
		resume = progress.Resume{Variant: p.variant, Step: p.step, Time: p.now()}
	}
	if p.run.trial == nil {
		p.lastUnchanged = resume
	}
	p.app.Progress.SetResume(p.lesson.ID, resume)
}

// missing returns the variant that the user still has to see to finish the lesson, or "".
func (p *Player) missing() string { return p.app.Progress.Lesson(p.lesson.ID).Missing(p.lesson) }

// hidesPoints reports whether the lesson's points would answer questions that the tour has
// yet to ask.
func (p *Player) hidesPoints() bool {
	return len(p.lesson.Tour) > 0 && p.missing() != "" && p.asks() && !p.presenting && p.run.trial == nil
}

// summaryKeys makes enter finish this lesson before it leads to the next, so that a
// newcomer does not skip the remedy.
func (p *Player) summaryKeys() []screen.Key {
	if variant := p.missing(); variant != "" {
		step := 0
		if p.lastUnchanged.Variant == variant {
			step = p.lastUnchanged.Step
		}
		return []screen.Key{action(i18n.New("go on", "继续"), func() { p.switchTo(variant, func() { p.MoveTo(step) }) }, "enter")}
	}
	if _, ok := p.app.NextLesson(p.lesson.ID); !ok {
		return nil
	}
	return []screen.Key{action(i18n.New("next lesson", "下一课"), func() { p.app.OpenNext(p.lesson.ID) }, "enter")}
}

// scoreText says how many of the user's answers were right, if there were any.
func (p *Player) scoreText() string {
	if right, answered := p.score(); answered > 0 {
		return p.tr(textScore, right, answered)
	}
	return ""
}

// closingLines returns the end of the summary, which says where enter leads.
func (p *Player) closingLines() []cells.Line {
	enter := cells.Span{Text: "enter ", Look: looks.Accent | cells.Bold}
	if variant := p.missing(); variant != "" {
		return []cells.Line{{enter, {Text: p.tr(textFinish, variant)}}}
	}
	var lines []cells.Line
	if p.app.EndsPath(p.lesson.ID) {
		lines = append(lines, cells.Line{{Text: p.tr(textPathDone), Look: looks.Good | cells.Bold}})
	}
	if next, ok := p.app.NextLesson(p.lesson.ID); ok {
		lines = append(lines, cells.Line{enter, {Text: p.tr(textNextLesson, next.Title)}})
	}
	return lines
}

// suggestsVariant reports whether to recommend the next variant, which must not compete
// with the place that enter leads to.
func (p *Player) suggestsVariant() bool {
	missing := p.missing()
	return len(p.lesson.Tour) == 0 && (missing == "" || missing == p.variantAfter(1))
}

// suggestion returns the variant that comes next and whether its sign is hidden. It has no
// name if there is none.
func (p *Player) suggestion() (next catalog.Variant, hidden bool) {
	if !p.needsVariants().IsZero() || !p.suggestsVariant() {
		return catalog.Variant{}, false
	}
	name := p.variantAfter(1)
	next, listed := catalog.FindVariant(p.lesson, name)
	next.Name = name
	return next, !listed || p.hidesVerdict(name)
}
