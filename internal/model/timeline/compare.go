package timeline

import (
	"reflect"
	"slices"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// SameInstant returns the step of t that corresponds to a step of another run. Among
// the steps at the same time it prefers the mark in force in the other run, then the
// last mark. Without a mark it returns the last step that has happened by then.
func (t *Timeline) SameInstant(other *Timeline, step int) int {
	at := other.At(step)
	if marked := t.markedAt(at, other.MarksAt(step)); marked > 0 {
		return marked
	}
	return t.Trace.StepBefore(at)
}

// markedAt returns the step of a preferred mark at an instant, else of the last, or 0.
func (t *Timeline) markedAt(at int64, preferred []trace.Mark) int {
	step := 0
	for _, m := range t.Trace.Marks() {
		if t.At(m.Step) != at {
			continue
		}
		step = m.Step
		if slices.ContainsFunc(preferred, func(o trace.Mark) bool { return o.Name == m.Name }) {
			break
		}
	}
	return step
}

// FirstDifference returns the first step of each run at which the two differ. If one
// run ends before the other, its step is its Len()+1. Source lines, exchange numbers and
// steps that only carry a mark are ignored: they do not change what happens.
func FirstDifference(a, b *Timeline) (stepA, stepB int, differ bool) {
	for {
		stepA, stepB = a.nextEvent(stepA), b.nextEvent(stepB)
		endA, endB := stepA > a.Len(), stepB > b.Len()
		if endA && endB {
			return 0, 0, false
		}
		if endA || endB || !reflect.DeepEqual(a.essence(stepA), b.essence(stepB)) {
			return stepA, stepB, true
		}
	}
}

// nextEvent returns the first step after step in which something happens.
func (t *Timeline) nextEvent(step int) int {
	for step++; step <= t.Len(); step++ {
		if e := t.Trace.Event(step); e.Kind != trace.KindMoment || len(e.Violations) > 0 {
			break
		}
	}
	return step
}

// essence returns a step's event without the fields that FirstDifference ignores.
func (t *Timeline) essence(step int) trace.Event {
	e := *t.Trace.Event(step)
	e.Step, e.Msg, e.Source = 0, 0, trace.Source{}
	return e
}
