package library

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/lessons"
	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// eachQuestion calls check for each question that a reader gets in any variant of the lessons.
func eachQuestion(t *testing.T, ids []string, check func(r *runner.Result, run route.Recorded, q *catalog.Prediction)) {
	t.Helper()
	for _, id := range ids {
		sc, err := scenarios.Load(id)
		if err != nil {
			t.Fatal(err)
		}
		l, err := lessons.Load(id, i18n.English)
		if err != nil {
			t.Fatal(err)
		}
		for _, v := range sc.Variants {
			if len(sc.AsksOf(v.Name.Text)) == 0 {
				continue
			}
			r, err := runner.Settings{Scenario: sc, Variant: v.Name.Text, NoSource: true}.Run(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			text := lessonTexts(r, l)
			rec := &catalog.Recording{Trace: r.Trace, Texts: map[i18n.Lang]catalog.Explanations{i18n.English: text}}
			run := route.Recorded{Recording: rec, Timeline: timeline.New(r.Trace)}
			for i, q := range text.Predictions {
				if !q.Aside {
					check(r, run, &text.Predictions[i])
				}
			}
		}
	}
}

func TestQuestions_judgedOnTheNextScreen(t *testing.T) {
	eachQuestion(t, append(lessons.Path(), sweep.Sample(scenarios.List())...), func(r *runner.Result, run route.Recorded, q *catalog.Prediction) {
		halts := route.Halts(run, run.Recording.Texts[i18n.English].Predictions, 0)
		next := halts[slices.IndexFunc(halts, func(h route.Halt) bool { return h.Asks == q })+1]
		if next != (route.Halt{Step: route.VerdictStep(run, q)}) {
			t.Errorf("%s %s: after %s comes %+v, not its verdict", r.Scenario.ID, r.Variant, q.Mark, next)
		}
		if catalog.IsAside(run.Recording, run.Timeline.MarksOn(catalog.AnswerStep(q))) {
			t.Errorf("%s %s: the answer to %s is an aside", r.Scenario.ID, r.Variant, q.Mark)
		}
	})
}

// The screen names the lock's owner. So a question about who gets the lock comes too late once the
// store has decided, and only the reply is missing. If the answer is another one, it is a fair trap.
func TestQuestions_answerIsNotOnTheScreen(t *testing.T) {
	eachQuestion(t, append(lessons.Path(), sweep.Sample(scenarios.List())...), func(r *runner.Result, run route.Recorded, q *catalog.Prediction) {
		asks := r.Scenario.AsksOf(r.Variant)
		subject := asks[slices.IndexFunc(asks, func(a script.Ask) bool { return a.Mark.Text == q.Mark })].Subject
		owner, since := "", 0
		for step := 1; step < q.Event; step++ {
			for _, truth := range r.Trace.Event(step).Truths {
				if truth.Owner != owner {
					owner, since = truth.Owner, step
				}
			}
		}
		untold := owner != ""
		for step := since; untold && step < q.Event; step++ {
			untold = !timeline.Granted(r.Trace.Event(step), owner)
		}
		answer := q.Choices[q.Answer].Value
		aboutGrant := subject.Name == "believers" && strings.Contains(answer, owner) || subject.Actor == owner && answer == "ok"
		settled := run.Timeline.At(catalog.AnswerStep(q))-run.Timeline.At(q.Event) <= 10*markLag
		if untold && aboutGrant && settled {
			t.Errorf("%s %s: %s is asked when the store has already given %s the lock", r.Scenario.ID, r.Variant, q.Mark, owner)
		}
	})
}

// A choice follows the number of its key.
func TestQuestions_noChoiceBeginsWithANumber(t *testing.T) {
	number := regexp.MustCompile(`^[-−]?\d`)
	for _, id := range scenarios.List() {
		for _, lang := range lessons.Langs {
			l, err := lessons.Load(id, lang)
			if err != nil {
				t.Fatal(err)
			}
			for _, mark := range l.Marks() {
				ask, _ := l.Ask(mark)
				for _, c := range ask.Choices {
					if number.MatchString(c.Text) {
						t.Errorf("%s/%s, ask %s: %q", lang, id, mark, c.Text)
					}
				}
			}
		}
	}
}
