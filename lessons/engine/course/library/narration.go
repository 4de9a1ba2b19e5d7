package library

import (
	"cmp"
	"context"
	"slices"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/attacks"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/manifest"
	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/prose"
	"github.com/lockstep-sim/lockstep/sim/runner"
)

// texts returns the texts and questions of an unchanged run. For a user's scenario, the
// results of its expectations replace the lesson.
func (l *Library) texts(ctx context.Context, r *runner.Result, lang i18n.Lang) catalog.Explanations {
	if lesson, err := syllabus.Load(r.Scenario.ID, lang); err == nil {
		return LessonTexts(r, lesson)
	}
	t := CommonTexts(lang)
	if c := findCell(r.Scenario.ID); c != nil {
		t.Lesson, t.Summary = c.text().In(lang), c.text().In(lang)
		t.Narration[attacks.WhyMark] = catalog.Narration{Body: prose.Escape(c.text().In(lang))}
		return t
	}
	o := outcomeOf(r)
	t.Lesson, t.Narration = o.report(lang), Narration(r, func(text string) string { return text })
	t.Summary = t.Lesson
	var all []*runner.Result
	if own := l.own.Load(); own != nil && own.sc == r.Scenario {
		t.Summary = cmp.Or(own.puzzleSummary().In(lang), t.Summary) // a variant that holds in this run may not in another
		for _, out := range own.outcomes(ctx) {
			if out.run != nil {
				all = append(all, out.run)
			}
		}
	}
	t.Predictions = ownQuestions(r, all, lang)
	return t
}

// shopRule words the invariant no-oversell for the lessons, whose resources are stocks and balances.
var shopRule = i18n.New("a stock or balance must not fall below its minimum", "库存或余额不能低于下限")

// LessonTexts returns the texts and questions of a lesson's run.
func LessonTexts(r *runner.Result, lesson *syllabus.Lesson) catalog.Explanations {
	t := CommonTexts(lesson.Lang)
	t.Invariants["no-oversell"] = shopRule.In(lesson.Lang)
	t.Lesson, t.Summary, t.Predictions = lesson.Body(), lesson.Section("remember"), lessonQuestions(r, lesson)
	skipped := manifest.Of(lesson.ID).Variants[r.Variant].SkippedMarks
	for _, m := range r.Trace.Marks() {
		if text, ok := lesson.Narration(m.Name, r.Variant); ok {
			t.Narration[m.Name] = catalog.Narration{Body: text, Aside: slices.Contains(skipped, m.Name)}
		}
	}
	return t
}

// Narration returns the narration of a file's tell lines for the marks of a run.
func Narration(r *runner.Result, translate func(string) string) map[string]catalog.Narration {
	out := map[string]catalog.Narration{}
	for _, m := range r.Trace.Marks() {
		if text := r.Scenario.Narration(m.Name, r.Variant); text != "" {
			out[m.Name] = catalog.Narration{Body: prose.Escape(translate(text))}
		}
	}
	return out
}
