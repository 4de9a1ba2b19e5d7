package runner

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/lockstep-sim/lockstep/sim/kernel"
	"github.com/lockstep-sim/lockstep/sim/ownlock"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Settings determine a run: equal settings give equal traces. Running does not modify
// them, so one parsed scenario can serve many runs, also concurrently.
//
// Settings with other parameter values than the file's, or with added faults, give a
// changed run. There, expectations that do not hold are [NotApplicable], and faults that
// never strike are listed in [Result.Missed]; in an unchanged run they are an error.
type Settings struct {
	Scenario *script.Scenario
	// Variant names one of the scenario's variants. Empty means the first.
	Variant string
	// Params overrides parameters by name. The scenario need not declare those of the
	// language.
	Params map[string]string
	// Faults are added to the variant's own. Each is written as after the word "fault" in
	// a file, such as "pause A at 102ms for 300ms".
	Faults []string
	// Seed starts the run's randomness.
	Seed uint64
	// Limits bound the run; zero fields mean kernel.DefaultLimits.
	Limits kernel.Limits
	// NoSource leaves the lines of Go code out of the trace, which saves about a sixth of
	// the time. Nothing else changes.
	NoSource bool
	// Lock is your own *ownlock.Lock. Variants with kind=own need it, and others ignore it.
	Lock ownlock.Ref
	// SplitWrites makes each write outside a transaction commit with a request of its own, AUTOCOMMIT. A "sleep" before
	// that request has the same effect, so a file needs no other line for it.
	SplitWrites bool
	// Director is nil, except for a run of a puzzle. It serves only one run.
	Director Director
}

// Check returns the errors of [Settings.Run] that show without running: a [UsageError] for
// a wrong variant or parameter, or a script.Errors for a wrong fault or target.
func (s Settings) Check() error {
	_, err := newPlan(s)
	return err
}

// CheckFlags is like [Settings.Check], but names a wrong parameter as a --set flag.
func (s Settings) CheckFlags() error {
	for _, name := range slices.Sorted(maps.Keys(s.Params)) {
		if err := s.Scenario.CheckSetting(name, s.Params[name]); err != nil {
			return &UsageError{fmt.Sprintf("--set %s=%s: %v", name, s.Params[name], err)}
		}
	}
	return s.Check()
}

// Run runs and judges the variant. The error is one of [Settings.Check], a script.Errors
// for a scenario that cannot run as written, or one of the kernel's.
func (s Settings) Run(ctx context.Context) (*Result, error) {
	return s.execute(ctx, func(*execution, *trace.Trace) error { return nil })
}

// RunStrict is like [Settings.Run], but a fault whose place is not reached is an error even in a changed run.
func (s Settings) RunStrict(ctx context.Context) (*Result, error) {
	return s.execute(ctx, func(x *execution, t *trace.Trace) error { return orNil(x.unreached(t)) })
}

// execute is like Run, and calls inspect before it closes a successful execution.
// Closing unwinds the clients, which can change the results of unfinished steps.
func (s Settings) execute(ctx context.Context, inspect func(*execution, *trace.Trace) error) (*Result, error) {
	p, err := newPlan(s)
	if err != nil {
		return nil, err
	}
	if err := p.useServer(ctx); err != nil {
		return nil, err
	}
	x, err := newExecution(p)
	if err != nil {
		return nil, p.withPosition(err)
	}
	r, err := x.result(ctx)
	if err == nil {
		err = inspect(x, r.Trace)
	}
	x.close()
	if stalled := x.k.Stalled(); stalled != nil {
		return nil, p.withPosition(stalled)
	}
	if err != nil {
		return nil, p.withReplacement(err)
	}
	return r, nil
}

// RunAll runs every variant in order, whatever Variant says. With an error, it returns the results so far.
// If that is a refusal of SQL, it also lists those of the later variants' runs.
func (s Settings) RunAll(ctx context.Context) ([]*Result, error) {
	var out []*Result
	for i, v := range s.Scenario.Variants {
		s.Variant = v.Name.Text
		r, err := s.Run(ctx)
		if refused, ok := errors.AsType[*refusedError](err); ok {
			refused.addRuns(ctx, s, s.Scenario.Variants[i+1:])
		}
		if err != nil {
			return out, err
		}
		out = append(out, r)
	}
	return out, nil
}
