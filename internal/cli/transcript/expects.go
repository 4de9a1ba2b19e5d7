package transcript

import (
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// expects writes the end of a run: what no invariant reports, then the result of each
// expectation and their sum.
func (t *transcript) expects() {
	t.gap()
	t.unfinished()
	overlaps := t.overlap()
	unlisted := len(t.r.Settings.Faults) > 0 || t.opts.Brief && t.r.OK()
	if !overlaps && (unlisted || t.r.Scenario.Variant(t.r.Variant).Verdict == script.NoVerdict) {
		t.invariants()
	}
	if unlisted || len(t.r.Expects) == 0 {
		return
	}
	t.print(expectationsTitle)
	failed, applicable := 0, 0
	for _, o := range t.r.Expects {
		t.line("  %s", t.expectation(o))
		switch o.Status {
		case runner.Failed:
			failed++
			applicable++
		case runner.Met:
			applicable++
		}
	}
	switch {
	case failed > 0:
		t.print(someFailed, failed, applicable)
	case applicable < len(t.r.Expects):
		t.print(someApply, applicable, len(t.r.Expects))
	default:
		t.print(allMet, applicable)
	}
}

func (t *transcript) expectation(o runner.Outcome) string {
	status := map[runner.Status]i18n.Text{runner.Met: statusMet, runner.Failed: statusFailed, runner.NotApplicable: statusNotApplicable}[o.Status]
	text := t.format(expectationLine, o.Line, status, o.Text)
	if o.Status != runner.Met {
		text += t.format(actual, o.Got)
		if o.Why != "" {
			text += t.format(because) + t.fact(trace.Term(o.Why), o.Why)
		}
	}
	return text
}

// overlap names two clients that work under one lock at once, unless a violation or the
// lesson's narration does. It reports whether it has.
func (t *transcript) overlap() bool {
	if narrated := t.opts.Lesson != nil && !isChanged(t.r); narrated {
		return false
	}
	o, found := timeline.UncheckedOverlap(t.tr)
	if found {
		t.print(overlapNotice, o.First, o.Second, trace.Instant(o.From), trace.Instant(o.To))
	}
	return found
}

// invariants sums up a run for which the file gives no verdict.
func (t *transcript) invariants() {
	if broken := t.tr.Broken(); len(broken) > 0 {
		t.print(someBroken, strings.Join(broken, t.format(comma)))
		return
	}
	t.print(noneBroken)
}

// unfinished names the living clients that still have steps to do at the end.
func (t *transcript) unfinished() {
	var names []string
	for _, a := range t.tr.At(t.tr.Len()).Actors {
		if !a.Unfinished() {
			continue
		}
		if a.Doing != "" {
			a.Name += t.format(inParentheses, a.Doing)
		}
		names = append(names, a.Name)
	}
	if len(names) > 0 {
		t.print(notFinished, trace.Instant(t.tr.Header().End), strings.Join(names, t.format(comma)))
	}
}
