package transcript

import (
	"fmt"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// expects writes the end of a run: what no invariant reports, then the result of each
// expectation and their sum.
func (t *transcript) expects() {
	t.gap()
	t.unfinished()
	t.overlap()
	unlisted := len(t.r.Settings.Faults) > 0 || t.opts.Brief && t.r.OK()
	if unlisted || t.r.Scenario.Variant(t.r.Variant).Verdict == script.NoVerdict {
		t.invariants()
	}
	if unlisted || len(t.r.Expects) == 0 {
		return
	}
	t.line("%s", t.words.expectations)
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
		t.line(t.words.someFailed, failed, applicable)
	case applicable < len(t.r.Expects):
		t.line(t.words.someApply, applicable, len(t.r.Expects))
	default:
		t.line(t.words.allMet, applicable)
	}
}

func (t *transcript) expectation(o runner.Outcome) string {
	status := map[runner.Status]string{
		runner.Met: t.words.met, runner.Failed: t.words.failed, runner.NotApplicable: t.words.notApplicable,
	}[o.Status]
	text := fmt.Sprintf(t.words.expectation, o.Line, status, o.Text)
	if o.Status != runner.Met {
		text += fmt.Sprintf(t.words.got, o.Got)
		if o.Why != "" {
			text += t.words.and + t.said(trace.Term(o.Why), o.Why)
		}
	}
	return text
}

// invariants sums up a run for which the file gives no verdict.
func (t *transcript) invariants() {
	if broken := t.tr.Broken(); len(broken) > 0 {
		t.line(t.words.broke, strings.Join(broken, t.words.comma))
		return
	}
	t.line("%s", t.words.held)
}

// unfinished names the living clients that still have steps to do at the end.
func (t *transcript) unfinished() {
	var names []string
	for _, a := range t.tr.At(t.tr.Len()).Actors {
		if !a.Unfinished() {
			continue
		}
		if a.Doing != "" {
			a.Name += fmt.Sprintf(t.words.err, a.Doing)
		}
		names = append(names, a.Name)
	}
	if len(names) > 0 {
		t.line(t.words.unfinished, trace.Instant(t.tr.Header().End), strings.Join(names, t.words.comma))
	}
}
