// Package route lays out the way through a lesson that one key walks, in the terminal and on
// the page: the variants in order, where each opens, and the halts in it.
//
// Steps are those of the trace; step 0 is the state before the first event.
package route

import (
	"cmp"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Of returns the variants of a lesson's route, in order.
func Of(l catalog.Lesson) []string {
	if len(l.Tour) > 0 {
		return l.Tour
	}
	names := make([]string, len(l.Variants))
	for i, v := range l.Variants {
		names[i] = v.Name
	}
	return names
}

// Opening returns the step at which a variant opens after the reader has seen another: the
// last one before their first difference. It returns 0 if the runs do not differ, or do so
// before any request has been executed.
func Opening(tl, before *timeline.Timeline) int {
	first, _, differ := timeline.FirstDifference(tl, before)
	if !differ {
		return 0
	}
	for step := 1; step < first; step++ {
		if tl.Trace.Event(step).Kind == trace.KindExec {
			return first - 1
		}
	}
	return 0
}

// Halt is a position at which the key rests.
type Halt struct {
	Step int
	// Asks is the question about the next step, or nil. A stop in the same step comes first.
	Asks *catalog.Prediction
}

// Halts returns the halts of a run in order: its opening, the later stops, and each later
// question with the step that reveals its answer. If that leaves only the opening, the run's
// last step follows it.
func Halts(tl *timeline.Timeline, questions []catalog.Prediction, opening int) []Halt {
	steps := []int{opening}
	for _, stop := range tl.Stops {
		if stop > opening {
			steps = append(steps, stop)
		}
	}
	var asking []Halt
	for i := range questions {
		if q := &questions[i]; q.Event > opening {
			steps, asking = append(steps, catalog.AnswerStep(q)), append(asking, Halt{q.Event - 1, q})
		}
	}
	if len(steps) == 1 {
		steps = append(steps, tl.Len())
	}
	slices.Sort(steps)
	var halts []Halt
	for _, step := range slices.Compact(steps) {
		halts = append(halts, Halt{Step: step})
	}
	halts = append(halts, asking...)
	slices.SortStableFunc(halts, func(a, b Halt) int { return cmp.Compare(a.Step, b.Step) })
	return halts
}
