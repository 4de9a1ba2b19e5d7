package runner

import (
	"cmp"
	"time"

	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// momentOf returns the time at which a run shows a subject's value. For a total, or for something
// that never happened, that is the end of the run.
func (x *execution) momentOf(t *trace.Trace, s *script.Subject) time.Duration {
	step := cmp.Or(x.stepOf(t, s), t.Len())
	if s.At != nil {
		step = t.StepBefore(int64(x.duration(*s.At)))
	}
	return timeOf(t, step)
}

// stepOf returns the step that decides a subject's value, or 0 if no single step does.
func (x *execution) stepOf(t *trace.Trace, s *script.Subject) int {
	switch s.Name {
	case "step":
		r := x.nthStep(s)
		if r == nil {
			return 0
		}
		if s.Field == "start" {
			return r.First
		}
		return r.Last
	case "token":
		if r := x.nthGrant(s); r != nil {
			return r.Last
		}
	case "sends":
		for i := t.Len(); i > 0; i-- {
			if e := t.Event(i); e.Actor == s.Actor && e.Sent().Name == x.command(s.Arg) {
				return i
			}
		}
	case "violation":
		for _, v := range t.Violations() {
			if v.Invariant == s.Arg {
				return v.Step
			}
		}
	}
	return 0
}

// timeOf returns the time of a step, from 0 to t.Len().
func timeOf(t *trace.Trace, step int) time.Duration {
	if step == 0 {
		return 0
	}
	return time.Duration(t.Event(step).At)
}
