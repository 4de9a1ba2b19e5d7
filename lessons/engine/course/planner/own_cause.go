package planner

import (
	"cmp"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/agenda"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/explain"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline"
	"github.com/lockstep-sim/lockstep/sim/inspect"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// addCause gives a file's run the cause of its failure, if it fails and shows one.
func addCause(sc *script.Scenario, r *agenda.Showing, lang i18n.Lang) {
	t := r.Recording.Trace
	if len(t.Violations()) == 0 {
		return
	}
	failure, breaksRule := brokenRule(sc, t)
	if !breaksRule {
		failure = t.Violations()[0]
	}
	c := inspect.CauseOf(t, failure.Step)
	r.Cause = agenda.Cause{Step: causeStep(timeline.New(t), c), Text: explain.Cause(c).In(lang)}
}

// causeStep returns the step that shows a cause best, or 0.
func causeStep(tl *timeline.Timeline, c inspect.Cause) int {
	switch {
	case c.Loss != nil:
		step := c.Loss.Event.Step
		return cmp.Or(tl.ContradictedSince(step), step) // the sentence of the first names the holder
	case c.Stale != nil:
		return c.Stale.Read.Step
	}
	return 0
}
