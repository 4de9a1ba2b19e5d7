package tasks

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/course/clientplan"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/prose"
	"github.com/lockstep-sim/lockstep/sim/check"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// The limits of a user's scenario.
const (
	MaxDraws       = 100 // combinations of variants and values
	MaxScriptLines = 6   // clients and faults together, which must fit above the picture
)

// Own makes a task of a user's scenario. The first "ask" line of each variant gives the question and the answer.
// It runs every combination of the variants, which must exist, and the offered values, so that no seed hides a mistake.
// It fails unless some of these runs break, and some do not.
func Own(ctx context.Context, sc *script.Scenario, variants []string, offers []Offer, lot *rand.Rand) (*catalog.Task, error) {
	draws, err := ownDraws(ctx, sc, variants, offers)
	if err != nil {
		return nil, err
	}
	chosen := pair(draws, lot)
	var results [2]*runner.Result
	for i, d := range chosen {
		if results[i], err = runOwn(ctx, d); err != nil {
			return nil, err
		}
	}
	task := &catalog.Task{ID: sc.ID, Title: i18n.Same(sc.Title)}
	for i, r := range results {
		ask := sc.AsksOf(r.Variant)[0]
		answer := r.Answers[ask.Mark.Text]
		stop := min(stepBefore(r.Trace, ask.Mark.Text), commonSteps(results[0].Trace, results[1].Trace))
		task.Runs = append(task.Runs, catalog.TaskRun{
			Story: i18n.Same(ownStory(r, results)), Ask: i18n.Same(clientplan.WithParams(ask.Text, paramsOf(r.Settings))),
			Stopped: stopped(r, stop), Whole: whole(r),
			Answer: answer, Result: i18n.Same(answer), Breaks: chosen[i].breaks, Why: i18n.Of(func(lang i18n.Lang) string { return prose.Escape(harmOf(r).In(lang)) }),
		})
	}
	return task, nil
}

func ownDraws(ctx context.Context, sc *script.Scenario, variants []string, offers []Offer) (draws []draw, err error) {
	count := len(variants)
	for _, offer := range offers {
		count = min(count*len(offer.Values), MaxDraws+1)
	}
	if count > MaxDraws {
		return nil, fmt.Errorf("the variants and values make more than %d combinations", MaxDraws)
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
			draws, answers = append(draws, d), append(answers, r.Answers[sc.AsksOf(variant)[0].Mark.Text])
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
	if n := len(scriptLines(d.Settings)); n > MaxScriptLines {
		return nil, fmt.Errorf("the scenario has %d clients and faults, and %d fit on a slide", n, MaxScriptLines)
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

// scriptLines returns what each client does, the faults, and the SQL that only this variant has, as plain text.
func scriptLines(d runner.Settings) (lines []string) {
	params := paramsOf(d)
	plans := clientplan.Lines(d.Scenario, d.Variant, params)
	for _, m := range d.Scenario.Members(d.Variant, params) {
		lines = append(lines, m.Name+": "+plans[m.Name])
	}
	for _, fault := range d.Scenario.FaultsOf(d.Variant) {
		lines = append(lines, clientplan.WithParams(fault.String(), params))
	}
	for _, schema := range d.Scenario.Schema {
		if slices.ContainsFunc(schema.When, func(variant script.Word) bool { return variant.Text == d.Variant }) {
			lines = append(lines, strings.Join(strings.Fields(schema.Statement.Text), " "))
		}
	}
	return lines
}

// ownStory lists a run's script and settings, and makes those lines bold that the first of both runs lacks.
func ownStory(r *runner.Result, both [2]*runner.Result) string {
	common, differing := shownParams(both)
	linesOf := func(r *runner.Result) []string {
		params := paramsOf(r.Settings)
		lines := append(scriptLines(r.Settings), assignments(params, common), assignments(params, differing))
		if until := r.Scenario.Until; until != nil {
			lines = append(lines, "until "+clientplan.WithParams(until.Text, params))
		}
		return lines
	}
	var story strings.Builder
	for _, line := range linesOf(r) {
		switch {
		case line == "":
		case slices.Contains(linesOf(both[0]), line):
			fmt.Fprintf(&story, "- %s\n", prose.Escape(line))
		default:
			fmt.Fprintf(&story, "- **%s**\n", prose.Escape(line))
		}
	}
	return story.String()
}

// shownParams names the parameters that a reader needs. Those in common are the lock's settings that the scenario
// changes, and the defaults for a lease if a run uses them. A wrong lock is named after its mistake, so the kind
// appears only if the runs have different locks on one store.
func shownParams(both [2]*runner.Result) (common, differing []string) {
	a, b := paramsOf(both[0].Settings), paramsOf(both[1].Settings)
	used := map[string]bool{}
	for _, r := range both {
		for step := 1; step <= r.Trace.Len(); step++ {
			e := r.Trace.Event(step)
			used["renew"] = used["renew"] || e.Request().Purpose == trace.PurposeRenew
			used["ttl"] = used["ttl"] || used["renew"] || e.Kind == trace.KindExpire
		}
	}
	for _, p := range script.Params() {
		if a[p.Name] == b[p.Name] && p.Name != "kind" && (used[p.Name] || a[p.Name] != p.Default) {
			common = append(common, p.Name)
		}
	}
	for name := range a {
		if a[name] != b[name] && (name != "kind" || a["store"] == b["store"]) {
			differing = append(differing, name)
		}
	}
	return common, differing
}

// assignments returns some of the parameters in a text such as "pause=7s ttl=9s".
func assignments(params map[string]string, names []string) string {
	all := slicex.Map(names, func(name string) string { return name + "=" + params[name] })
	slices.Sort(all)
	return strings.Join(all, " ")
}
