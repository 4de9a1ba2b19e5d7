package tasks

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/clientplan"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/prose"
	"github.com/lockstep-sim/lockstep/sim/check"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// The limits of a user's scenario.
const (
	maxDraws       = 100 // combinations of variants and values
	maxScriptLines = 6   // clients and faults together, which must fit beside the picture
)

// Own makes a task of a user's scenario. The first "ask" line of each variant gives the question and the answer.
// It runs every combination of the variants, which must exist, and the offered values, so that no seed hides a mistake.
// It fails unless one of these runs breaks, and one that differs from it in one thing does not.
func Own(ctx context.Context, sc *script.Scenario, variants []string, offers []Offer, lot *rand.Rand) (*catalog.Task, error) {
	draws, err := ownDraws(ctx, sc, variants, offers)
	if err != nil {
		return nil, err
	}
	chosen, err := pair(draws, lot)
	if err != nil {
		return nil, err
	}
	var results [2]*runner.Result
	for i, d := range chosen {
		if results[i], err = runOwn(ctx, d); err != nil {
			return nil, err
		}
	}
	task := &catalog.Task{ID: sc.ID, Title: i18n.Same(sc.Title)}
	for i, r := range results {
		ask := sc.AsksOf(r.Variant)[0]
		answer, harm := chosen[i].answer, harmOf(r)
		stop := stepBefore(r.Trace, ask.Mark.Text)
		if slices.ContainsFunc(results[:], markTellsAnswer) {
			stop = min(stop, commonSteps(results[0].Trace, results[1].Trace))
		}
		task.Runs = append(task.Runs, catalog.TaskRun{
			Story:   i18n.Of(func(lang i18n.Lang) string { return ownStory(r, results, lang) }),
			Ask:     i18n.Same(clientplan.WithParams(ask.Text, paramsOf(r.Settings))),
			Stopped: stopped(r, stop), Whole: whole(r),
			Answer: answer, Result: i18n.Same(answer), Breaks: chosen[i].breaks,
			Why: i18n.New(prose.Escape(harm.En), prose.Escape(harm.Zh)),
		})
	}
	return task, nil
}

func ownDraws(ctx context.Context, sc *script.Scenario, variants []string, offers []Offer) (draws []draw, err error) {
	count := len(variants)
	for _, offer := range offers {
		count = min(count*len(offer.Values), maxDraws+1)
	}
	if count > maxDraws {
		return nil, fmt.Errorf("the variants and values make more than %d combinations", maxDraws)
	}
	var answers, harms []string
	for _, variant := range variants {
		for _, d := range combine(sc, variant, offers) {
			r, err := runOwn(ctx, d)
			if err != nil {
				return nil, err
			}
			if harm := harmOf(r); !harm.IsZero() {
				d.breaks, harms = true, append(harms, fmt.Sprintf("In %q: %s", variant, harm.En))
			}
			d.answer = r.Answers[sc.AsksOf(variant)[0].Mark.Text]
			draws, answers = append(draws, d), append(answers, d.answer)
		}
	}
	const needsBoth = "a task needs a harmless run and one that breaks, but "
	switch {
	case len(harms) == 0:
		return nil, errors.New(needsBoth + "no run of this line breaks: use more variants, or values such as ttl=3s|9s. " +
			"Leases are renewed unless the file says renew=off")
	case len(harms) == len(draws):
		return nil, fmt.Errorf(needsBoth+"every run of this line breaks. %s Use more variants or values, "+
			`or give a harmless variant its verdict with "expect"`, strings.Join(slicex.Unique(harms), " "))
	case len(slicex.Unique(answers)) == 1:
		return nil, fmt.Errorf("the question has the answer %q in every run: ask about something that goes wrong", answers[0])
	}
	return draws, nil
}

// runOwn fails unless the run is as its story will say, and answers its question.
func runOwn(ctx context.Context, d draw) (*runner.Result, error) {
	asks := d.Scenario.AsksOf(d.Variant)
	switch {
	case len(asks) == 0:
		return nil, fmt.Errorf(`the variant %q has no question: add lines such as "mark asked at 1s" `+
			`and "ask asked value price at end: What is the price in the end?"`, d.Variant)
	case asks[0].Text == "":
		return nil, fmt.Errorf(`the "ask" in line %d needs its question, after a colon`, asks[0].Mark.Pos.Line)
	}
	if err := d.Check(); err != nil {
		return nil, errors.New(strings.TrimPrefix(err.Error(), "--set "))
	}
	if n := len(d.Scenario.Members(d.Variant, paramsOf(d.Settings))) + len(faultLines(d.Settings)); n > maxScriptLines {
		return nil, fmt.Errorf("the scenario has %d clients and faults, and %d fit on a slide", n, maxScriptLines)
	}
	r, err := d.Run(ctx)
	switch mark := asks[0].Mark; {
	case err != nil:
	case len(r.Missed) > 0:
		err = errors.New(r.Missed[0].Msg)
	case r.Answers[mark.Text] == "":
		err = fmt.Errorf(`the "ask" in line %d has no answer: no step matches its mark %q, or the run ends too early`, mark.Pos.Line, mark.Text)
	}
	if err != nil && len(d.Params) > 0 {
		err = fmt.Errorf("with %s: %w", assignments(d.Params, slices.Collect(maps.Keys(d.Params))), err)
	}
	return r, err
}

// harmOf says how a run goes wrong, in plain text, and is empty for a harmless one. Like the player, it lets
// a variant's verdict excuse wrong beliefs, and two clients that work at once.
func harmOf(r *runner.Result) i18n.Text {
	verdict := r.Scenario.Variant(r.Variant).Verdict
	broken := slicex.Filter(r.Trace.Broken(), func(name string) bool {
		return verdict != script.DataRight || check.TopicOf(name) != check.Beliefs
	})
	if len(broken) > 0 {
		return i18n.Sprintf("Broken: %s.", "违反的规则：%s。", strings.Join(broken, ", "))
	}
	if _, overlaps := r.Trace.UncheckedOverlap(); overlaps && verdict == script.NoVerdict {
		return i18n.New("Two clients work at once.", "两个客户端同时在执行任务。")
	}
	return i18n.Text{}
}

// stepBefore returns the last step before a mark. If the mark ends a client's step, that is before the step begins,
// because the store's answer would already tell how it ends.
func stepBefore(t *trace.Trace, mark string) int {
	marked := t.Event(markedStep(t, mark))
	for step := marked.Step; marked.Kind == trace.KindReturn && step > 0; step-- {
		if e := t.Event(step); e.Kind == trace.KindCall && e.Actor == marked.Actor {
			return step - 1
		}
	}
	return marked.Step - 1
}

// markTellsAnswer reports whether a picture up to the question's mark would show harm, or the answer.
func markTellsAnswer(r *runner.Result) bool {
	ask := r.Scenario.AsksOf(r.Variant)[0]
	shown := stopped(r, stepBefore(r.Trace, ask.Mark.Text)).Trace
	if _, overlaps := shown.FirstOverlap(); overlaps || len(shown.Violations()) > 0 {
		return true
	}
	if ask.Subject.At != nil {
		at, err := time.ParseDuration(clientplan.WithParams(ask.Subject.At.Text, paramsOf(r.Settings)))
		if err == nil && at <= time.Duration(shown.Header().End) {
			return true
		}
	}
	return !beginsAfter(r.Trace, shown.Len(), ask.Subject)
}

// beginsAfter reports whether a client begins a step after a trace's step: the one that a subject names, or else any.
func beginsAfter(t *trace.Trace, last int, s script.Subject) bool {
	nth := 0
	for step := 1; step <= t.Len(); step++ {
		e := t.Event(step)
		if e.Kind != trace.KindCall || s.Actor != "" && e.Actor != s.Actor || s.Verb != "" && !strings.EqualFold(e.Act().Verb, s.Verb) {
			continue
		}
		nth++
		if step > last || s.Verb != "" && nth == max(s.Nth, 1) {
			return step > last
		}
	}
	return false
}

// commonSteps counts the steps before two runs part, or a rule breaks. A picture of these cannot tell which run is which.
// It does not compare the steps' texts, which contain the drawn values.
func commonSteps(a, b *trace.Trace) (n int) {
	for ; n < min(a.Len(), b.Len()); n++ {
		x, y := a.Event(n+1), b.Event(n+1)
		same := x.At == y.At && x.Actor == y.Actor && x.Kind == y.Kind && x.Effect == y.Effect && x.Outcome == y.Outcome
		if !same || len(x.Violations)+len(y.Violations) > 0 {
			break
		}
	}
	return n
}
