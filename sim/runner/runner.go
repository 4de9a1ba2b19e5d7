// Package runner runs scenarios: it builds the simulated world that a scenario
// describes, lets its clients run the implementations of impl/ in it, and
// compares what happened with what the scenario expects.
//
// What belongs here: the meaning of the scenario language. What does not: its
// syntax (sim/script), the world (kernel, network, stores) and any lock
// algorithm (impl).
package runner

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/lockstep-sim/lockstep/sim/kernel"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Options choose how a scenario is run.
type Options struct {
	// Set changes parameters that the scenario declares, by name.
	Set map[string]string
	// Seed of the run's randomness.
	Seed uint64
	// Limits of the run; zero fields mean kernel.DefaultLimits.
	Limits kernel.Limits
}

// Result is one variant that was run and judged.
type Result struct {
	Scenario *script.Scenario
	Variant  string
	Trace    *trace.Trace
	// Expects are the hand-written expectations that apply to the variant, the
	// verdict of its own line first, if it has one.
	Expects []Outcome
	// Measures are those of the scenario, in its order; empty values for those
	// that do not apply to the variant.
	Measures []Measured
	// Changed names the parameters that were set from outside to another value
	// than the scenario's.
	Changed []string
	// StrayMarks are the marks whose step does not occur in a run that differs from
	// its recorded trace. In any other run they are an error.
	StrayMarks script.Errors
}

// OK reports whether everything was as expected.
func (r *Result) OK() bool {
	return !slices.ContainsFunc(r.Expects, func(o Outcome) bool { return o.Status == Failed })
}

// Check reports what keeps a variant from being run, as far as that shows before:
// an unknown name, for one. Run gives the same error.
func Check(sc *script.Scenario, variant string, opts Options) error {
	_, err := newPlan(sc, variant, opts)
	return err
}

// Run runs one variant. The error is a script.Errors for a scenario that cannot
// be run as it stands, or one of the kernel's.
func Run(ctx context.Context, sc *script.Scenario, variant string, opts Options) (*Result, error) {
	p, err := newPlan(sc, variant, opts)
	if err != nil {
		return nil, err
	}
	x, err := newExecution(p, opts)
	if err != nil {
		return nil, p.failed(err)
	}
	r, err := x.result(ctx)
	x.close()
	if stalled := x.k.Stalled(); stalled != nil {
		return nil, p.failed(stalled)
	}
	return r, err
}

// result runs the variant and judges it.
func (x *execution) result(ctx context.Context) (*Result, error) {
	t, err := x.run(ctx)
	if len(x.mistakes) > 0 { // which can be why the run has failed
		return nil, x.mistakes
	}
	if err != nil {
		return nil, x.failed(err)
	}
	errs, stray := slices.Concat(x.unreached(), x.late(t)), x.unmarked(t)
	if len(stray) > 0 && !x.outdated(t) {
		errs = append(errs, stray...)
	}
	if len(errs) > 0 {
		return nil, errs
	}
	return &Result{
		Scenario: x.sc, Variant: x.variant.Name.Text, Trace: t,
		Expects: x.judge(t), Measures: x.measure(t), Changed: x.changed, StrayMarks: stray,
	}, nil
}

// failed says where the scenario asks for what could not be run: on the line of
// the variant, unless the error knows better.
func (p *plan) failed(err error) error {
	if known := (script.Errors{}); errors.As(err, &known) {
		return err
	}
	v := p.variant.Name
	return fmt.Errorf("%s:%d:%d (%s): %w", script.Printable(p.sc.File), v.Pos.Line, v.Pos.Col, v.Text, err)
}

// RunAll runs every variant in order.
func RunAll(ctx context.Context, sc *script.Scenario, opts Options) ([]*Result, error) {
	var out []*Result
	for _, v := range sc.Variants {
		r, err := Run(ctx, sc, v.Name.Text, opts)
		if err != nil {
			return out, err
		}
		out = append(out, r)
	}
	return out, nil
}
