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
	"github.com/lockstep-sim/lockstep/internal/course/clientplan"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/prose"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// The limits of a user's scenario.
const (
	MaxDraws       = 100 // combinations of variants and values
	MaxScriptLines = 6   // clients and faults together, which must fit above the picture
)

// Own makes a task of a user's scenario. The first "ask" line of each variant gives the question, the stop and the answer.
// It runs every combination of the variants, which must exist, and the offered values, so that no seed hides a mistake.
func Own(ctx context.Context, sc *script.Scenario, variants []string, offers []Offer, lot *rand.Rand) (*catalog.Task, error) {
	count := len(variants)
	for _, offer := range offers {
		count = min(count*len(offer.Values), MaxDraws+1)
	}
	if count > MaxDraws {
		return nil, fmt.Errorf("the variants and values make more than %d combinations", MaxDraws)
	}
	var draws []draw
	for _, variant := range variants {
		for _, d := range combine(sc, variant, offers) {
			r, err := runOwn(ctx, d)
			if err != nil {
				return nil, err
			}
			d.breaks = breaks(r)
			draws = append(draws, d)
		}
	}
	task := &catalog.Task{ID: sc.ID, Title: i18n.Same(sc.Title)}
	chosen := pair(draws, lot)
	for _, d := range chosen {
		r, err := runOwn(ctx, d)
		if err != nil {
			return nil, err
		}
		ask := sc.AsksOf(d.Variant)[0]
		answer := r.Answers[ask.Mark.Text]
		task.Runs = append(task.Runs, catalog.TaskRun{
			Story: i18n.Same(ownStory(d, chosen)), Ask: i18n.Same(clientplan.WithParams(ask.Text, paramsOf(d.Settings))),
			Stopped: stopped(r, stepBefore(r.Trace, ask.Mark.Text)), Whole: whole(r),
			Answer: answer, Result: i18n.Same(answer), Breaks: d.breaks, Why: brokenRules(r.Trace),
		})
	}
	return task, nil
}

// runOwn fails unless the run is as its story will say, and answers its question.
func runOwn(ctx context.Context, d draw) (*runner.Result, error) {
	asks := d.Scenario.AsksOf(d.Variant)
	if len(asks) == 0 || asks[0].Text == "" {
		return nil, fmt.Errorf(`the variant %q has no question: add lines such as "mark late after A.write" `+
			`and "ask late value price at end: What is the price in the end?"`, d.Variant)
	}
	if err := d.Check(); err != nil {
		return nil, err
	}
	if n := len(scriptLines(d)); n > MaxScriptLines {
		return nil, fmt.Errorf("the scenario has %d clients and faults, and %d fit on a slide", n, MaxScriptLines)
	}
	r, err := d.Run(ctx)
	switch {
	case err != nil:
	case len(r.Missed) > 0:
		err = errors.New(r.Missed[0].Msg)
	case r.Answers[asks[0].Mark.Text] == "":
		err = fmt.Errorf("the run does not reach the mark %q, or the time that its question names", asks[0].Mark.Text)
	}
	if err != nil && len(d.Params) > 0 {
		err = fmt.Errorf("with %s: %w", assignments(d.Params), err)
	}
	return r, err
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

// scriptLines returns what each client does, and then the faults, as plain text.
func scriptLines(d draw) (lines []string) {
	params := paramsOf(d.Settings)
	plans := clientplan.Lines(d.Scenario, d.Variant, params)
	for _, m := range d.Scenario.Members(d.Variant, params) {
		lines = append(lines, m.Name+": "+plans[m.Name])
	}
	for _, fault := range d.Scenario.FaultsOf(d.Variant) {
		lines = append(lines, clientplan.WithParams(fault.String(), params))
	}
	return lines
}

// ownStory lists a draw's script and settings, and makes those lines bold that the first of the chosen draws lacks.
func ownStory(d draw, chosen []draw) string {
	differing := differences(chosen[0], chosen[len(chosen)-1])
	linesOf := func(d draw) []string { return append(scriptLines(d), assignments(settingsOf(d, differing))) }
	var story strings.Builder
	for _, line := range linesOf(d) {
		switch {
		case line == "":
		case slices.Contains(linesOf(chosen[0]), line):
			fmt.Fprintf(&story, "- %s\n", prose.Escape(line))
		default:
			fmt.Fprintf(&story, "- **%s**\n", prose.Escape(line))
		}
	}
	return story.String()
}

// settingsOf returns those of the language's parameters that a reader needs: the TTL, those that the scenario changes,
// and those in which two draws differ. Otherwise it leaves out the kind, because a wrong lock is named after its mistake.
func settingsOf(d draw, differing []string) map[string]string {
	params, settings := paramsOf(d.Settings), map[string]string{}
	for _, p := range script.Params() {
		changed := params[p.Name] != p.Default && p.Name != "kind"
		if changed || p.Name == "ttl" || slices.Contains(differing, p.Name) {
			settings[p.Name] = params[p.Name]
		}
	}
	return settings
}

// assignments returns a text such as "pause=7s ttl=9s".
func assignments(params map[string]string) string {
	var all []string
	for _, name := range slices.Sorted(maps.Keys(params)) {
		all = append(all, name+"="+params[name])
	}
	return strings.Join(all, " ")
}

func brokenRules(t *trace.Trace) i18n.Text {
	if len(t.Broken()) == 0 {
		return i18n.New("No invariant breaks.", "没有违反任何规则。")
	}
	names := prose.Escape(strings.Join(t.Broken(), ", "))
	return i18n.Sprintf("Broken: %s.", "违反的规则：%s。", names)
}
