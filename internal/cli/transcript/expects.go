package transcript

import (
	"slices"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// expects writes the end of a run: what no invariant reports, then the result of each
// expectation and their sum.
func (t *transcript) expects() {
	t.gap()
	t.unfinished()
	doubtful := t.notices() && len(t.tr.Broken()) == 0 // "No invariant broke" would read as a pass
	unlisted := len(t.r.Settings.Faults) > 0 || t.opts.Brief && t.r.OK()
	if !doubtful && (unlisted || t.r.Scenario.Variant(t.r.Variant).Verdict == script.NoVerdict) {
		t.invariants()
	}
	if unlisted || len(t.r.Expects) == 0 {
		return
	}
	t.print("Expectations:", "预期：")
	byStatus := map[runner.Status]int{}
	for _, o := range t.r.Expects {
		t.line("  %s", t.expectation(o))
		byStatus[o.Status]++
	}
	switch failed, applicable := byStatus[runner.Failed], len(t.r.Expects)-byStatus[runner.NotApplicable]; {
	case failed > 0:
		t.print("%d of %d failed.", "%[2]d 条中有 %[1]d 条不符合。", failed, applicable)
	case applicable < len(t.r.Expects):
		t.print("%d of %d are met; the others do not apply to the changed parameters.",
			"%[2]d 条中有 %[1]d 条符合，其余不适用于改动后的参数。", applicable, len(t.r.Expects))
	default:
		t.print("%d of %[1]d met.", "%d 条全部符合。", applicable)
	}
}

var statuses = map[runner.Status]i18n.Text{
	runner.Met:           i18n.New("ok", "符合"),
	runner.Failed:        i18n.New("FAILED", "不符合"),
	runner.NotApplicable: i18n.New("not applicable to the changed parameters", "不适用于改动后的参数"),
}

func (t *transcript) expectation(o runner.Outcome) string {
	text := t.format("line %d, %s: %s", "第 %d 行，%s：%s", o.Line, statuses[o.Status], o.Text)
	if o.Status != runner.Met {
		text += t.format("; got: %s", "；实际：%s", o.Got) + o.Because(string(t.opts.Lang))
		if o.Why != "" {
			text += t.format(", and ", "，而且") + t.fact(trace.Term(o.Why), o.Why)
		}
	}
	return text
}

// notices prints the run's notices, unless a lesson narrates it. It reports whether any of them casts
// doubt on this run, rather than on the next.
func (t *transcript) notices() bool {
	if narrated := t.opts.Lesson != nil && !isChanged(t.r); narrated {
		return false
	}
	for _, d := range t.r.Defaults() {
		t.print(`Note: this run has %s=%s, but the lock's own default is %s. "param %[1]s=%[3]s" uses that.`,
			`提示：这次运行用的是 %s=%s，而这把锁自己的默认值是 %s。加上 "param %[1]s=%[3]s" 就和它一致。`, d.Param, d.Run, d.Lock)
	}
	notices := t.r.Notices()
	for _, n := range notices {
		t.print("Notice: %s", "注意：%s", n.In(string(t.opts.Lang)))
	}
	return slices.ContainsFunc(notices, func(n trace.Fact) bool { return n.ID() != "may-not-repeat" })
}

// invariants sums up a run for which the file gives no verdict.
func (t *transcript) invariants() {
	if broken := t.tr.Broken(); len(broken) > 0 {
		t.print("Broken invariants: %s", "违反的规则：%s", t.list(broken))
		return
	}
	t.print("No invariant broke.", "没有违反任何规则。")
}

// unfinished names the living clients that still have steps to do at the end.
func (t *transcript) unfinished() {
	var names []string
	for _, a := range t.tr.At(t.tr.Len()).Actors {
		if !a.Unfinished() {
			continue
		}
		if a.Doing != "" {
			a.Name += inParentheses.Format(t.opts.Lang, a.Doing)
		}
		names = append(names, a.Name)
	}
	if len(names) > 0 {
		t.print("The run ends at %s. Not finished: %s",
			"运行在 %s 结束。尚未完成：%s", trace.Instant(t.tr.Header().End), t.list(names))
	}
}
