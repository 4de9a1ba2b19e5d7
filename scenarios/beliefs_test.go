package scenarios_test

import (
	"slices"
	"testing"

	"github.com/lockstep-sim/lockstep/sim/check"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// TestTwoBelieversAreDeclared: what the sign of a variant says does not depend on
// whether its file happens to check the beliefs.
func TestTwoBelieversAreDeclared(t *testing.T) {
	exclusion, _ := check.Find("mutual-exclusion")
	each(t, func(t *testing.T, sc *script.Scenario) {
		for i, r := range runAll(t, sc) {
			if slices.ContainsFunc(sc.Variants[i].Violates, func(w script.Word) bool { return w.Text == exclusion.Name }) {
				continue
			}
			for _, lock := range sc.Locks {
				if step, reason := firstViolation(r.Trace, exclusion.New(check.Setup{Lock: lock.Text})); step > 0 {
					t.Errorf("%s, step %d: %s: check %s, and let the variant expect harmless-violation or violation of it",
						r.Variant, step, reason, exclusion.Name)
				}
			}
		}
	})
}

// TestHarmlessViolationsAreCalledSo: a variant that goes wrong does some harm, or
// has no data that could show it.
func TestHarmlessViolationsAreCalledSo(t *testing.T) {
	each(t, func(t *testing.T, sc *script.Scenario) {
		for i, r := range runAll(t, sc) {
			v := &sc.Variants[i]
			harm := slices.ContainsFunc(v.Violates, func(w script.Word) bool { return topic(w.Text) != check.Beliefs })
			if v.Verdict == script.GoesWrong && !harm && check.JudgesData(r.Trace) {
				t.Errorf("%s breaks nothing about its data, and they are written and checked: expect harmless-violation", r.Variant)
			}
		}
	})
}

func topic(invariant string) check.Topic {
	i, _ := check.Find(invariant)
	return i.Topic
}

// firstViolation is the first step that breaks an invariant, with the reason, or 0.
func firstViolation(tr *trace.Trace, i check.Invariant) (step int, reason string) {
	h := tr.Header()
	w := h.Start()
	for step := 1; step <= tr.Len(); step++ {
		e := tr.Event(step)
		w.Apply(e)
		if reason := i.Check(&w, e); reason.ID() != "" {
			return step, reason.String()
		}
	}
	return 0, ""
}
