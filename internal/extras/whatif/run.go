package whatif

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline"
	"github.com/lockstep-sim/lockstep/sim/check"
	"github.com/lockstep-sim/lockstep/sim/kernel"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// WithSeed returns the experiment with another start for its randomness.
func (x *Experiment) WithSeed(seed uint64) *Experiment {
	y := *x
	y.settings.Seed, y.baseEnd = seed, new(atomic.Int64)
	return &y
}

// Run makes the changed run. If the added faults keep it from coming to rest, it ends once
// leases and bounds have had time to pass; the result's settings then contain that end.
// The errors are those of [runner.Settings.Run].
func (x *Experiment) Run(ctx context.Context) (*runner.Result, error) {
	s := x.settings
	if len(s.Faults) > 0 && s.Scenario.Until != nil && x.openEnd {
		return x.runPastEnd(ctx)
	}
	if len(s.Faults) == 0 || s.Scenario.Until != nil {
		return s.Run(ctx)
	}
	end, err := x.horizon(ctx)
	if err != nil {
		return nil, err
	}
	bounded := s
	bounded.Limits.Time = end
	r, err := bounded.Run(ctx)
	if _, endless := errors.AsType[*kernel.LimitError](err); !endless {
		return r, err
	}
	return x.runUntil(ctx, end)
}

func (x *Experiment) runUntil(ctx context.Context, end time.Duration) (*runner.Result, error) {
	s, sc := x.settings, *x.settings.Scenario
	sc.Until, s.Scenario = timeValue(end), &sc
	return s.Run(ctx)
}

// runPastEnd adds the scenario's bound to its end, if only that longer run shows that the lock is stuck.
func (x *Experiment) runPastEnd(ctx context.Context) (*runner.Result, error) {
	stuck := func(r *runner.Result) bool { return slices.Contains(r.Trace.Broken(), "eventual-release") }
	r, err := x.settings.Run(ctx)
	bound := x.duration("$bound")
	if err != nil || stuck(r) || bound == 0 {
		return r, err
	}
	if longer, err := x.runUntil(ctx, time.Duration(r.Trace.Header().End)+bound); err == nil && stuck(longer) {
		return longer, nil
	}
	return r, ctx.Err()
}

// horizon returns a time by which the run has recovered from its faults, if it ever does.
func (x *Experiment) horizon(ctx context.Context) (time.Duration, error) {
	if x.baseEnd.Load() == 0 {
		base, err := x.withFaults(nil).Run(ctx)
		if err != nil {
			return 0, err
		}
		x.baseEnd.Store(base.Trace.Header().End)
	}
	end := 2*time.Duration(x.baseEnd.Load()) + x.duration("$bound")
	for _, fault := range x.settings.Faults {
		end += x.sessionLife()
		for word := range strings.FieldsSeq(fault) {
			end = min(end+2*x.duration(word), script.MaxTime) // TCP's back-off can double an outage
		}
	}
	return min(end.Truncate(time.Second)+time.Second, script.MaxTime), nil
}

// sessionLife returns how long the store can keep the lock of a silent client from others.
func (x *Experiment) sessionLife() time.Duration {
	if x.onConsul() {
		return 2*x.duration("$ttl") + x.duration("$lock-delay")
	}
	return x.duration("$ttl")
}

func (x *Experiment) onConsul() bool { return x.settings.Scenario.StoreOf(x.params()) == "consul" }

// possible reports whether the store accepts the change. The runner refuses a fault before
// the run begins, so one step is enough to find out.
func (x *Experiment) possible(ctx context.Context) bool {
	s := x.settings
	s.Limits.Steps = 1
	_, err := s.Run(ctx)
	_, began := errors.AsType[*kernel.LimitError](err)
	return err == nil || began
}

// firstDifference returns the first step of changed that base does not have, or 0 if the
// runs are the same. If changed merely ends earlier, that is its last step.
func firstDifference(base, changed *trace.Trace) int {
	_, step, _ := timeline.FirstDifference(timeline.New(base), timeline.New(changed))
	return min(step, changed.Len())
}

// newViolations returns the violations in t of rules that hold in base.
func newViolations(base, t *trace.Trace) []trace.StepViolation {
	known := base.Broken()
	return slices.DeleteFunc(slices.Clone(t.Violations()), func(v trace.StepViolation) bool {
		return slices.Contains(known, v.Invariant)
	})
}

func aboutData(invariant string) bool { return check.TopicOf(invariant) == check.Data }

// keepsData reports whether a run writes data, and its checks find them right.
func keepsData(t *trace.Trace) bool {
	return check.JudgesData(t) && !slices.ContainsFunc(t.Broken(), aboutData)
}
