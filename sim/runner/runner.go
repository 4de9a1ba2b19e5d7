// Package runner is simulator machinery: it runs scenarios and compares what happened with what they
// expect. Every run is made from one [Settings] value, which can also be written as a scenario file.
package runner

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/realdb"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqlstore"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Result is one variant that was run and judged.
type Result struct {
	Scenario *script.Scenario
	Variant  string
	Trace    *trace.Trace
	// Expects holds the expectations that apply to the variant, starting with its verdict if it has one.
	Expects []Outcome
	// Measures holds the scenario's measures in order. Those that do not apply to the
	// variant have empty values.
	Measures []Measured
	// Changed names the parameters that were overridden with a different value.
	Changed []string
	// StrayMarks explains each mark whose instant or step does not occur in an unchanged run.
	// They are no error, because a new version of a lock can move the steps of an old file.
	StrayMarks script.Errors
	// Missed explains each fault that never struck in a changed run.
	Missed script.Errors
	// Settings made this run. Their Variant is never empty.
	Settings Settings
	// Answers holds the run's answer to each "ask" line by its mark, in the words of the
	// language. It lacks those whose step or instant a changed run does not reach.
	Answers map[string]string
	// SQL has what the trace does not say about the scenario's own statements.
	SQL sqlstore.Seen
}

// OK reports whether everything was as expected.
func (r *Result) OK() bool {
	return !slices.ContainsFunc(r.Expects, func(o Outcome) bool { return o.Status == Failed })
}

// result runs the variant and judges it.
func (x *execution) result(ctx context.Context) (*Result, error) {
	t, err := x.run(ctx)
	if errs := x.impossible(); len(errs) > 0 { // they may have caused err
		return nil, errs
	}
	if errs := x.neverTaken(); len(errs) > 0 {
		return nil, errs
	}
	if err != nil {
		return nil, x.withPosition(err)
	}
	if errs := slices.Concat(x.brokenAtStart(t), x.unbounded(t)); len(errs) > 0 {
		return nil, errs
	}
	if x.settings.Director != nil {
		return &Result{Trace: t, SQL: x.stage.SeenInSQL()}, nil
	}
	missed := slices.Concat(x.unreached(t), x.lateFaults(t))
	var stray script.Errors
	if !x.altered() { // a changed run may take another course
		if errs := slices.Concat(missed, x.lateSubjects(t)); len(errs) > 0 {
			return nil, errs
		}
		stray = x.strayMarks(t)
	}
	return &Result{
		Scenario: x.sc, Variant: x.variant.Name.Text, Trace: t,
		Expects: x.judge(t), Measures: x.measure(t), Changed: x.changed, StrayMarks: stray,
		Missed: missed, Settings: x.settings, Answers: x.answers(t), SQL: x.stage.SeenInSQL(),
	}, nil
}

// withPosition adds the position of the variant's line to an error that has none.
func (p *plan) withPosition(err error) error {
	if known := (script.Errors{}); errors.As(err, &known) {
		return err
	}
	if refusal, ok := errors.AsType[*simsql.Refusal](err); ok {
		return p.refused(refusal)
	}
	if errors.Is(err, realdb.ErrServer) {
		return err
	}
	v := p.variant.Name
	return fmt.Errorf("%s:%d:%d (%s): %w", script.Printable(p.sc.File), v.Pos.Line, v.Pos.Col, v.Text, err)
}

// withReplacement adds to the mistakes of a run that the variant's kind has been replaced, which may be their cause.
func (p *plan) withReplacement(err error) error {
	replacement := p.sc.Replacement(p.variant)
	errs, ok := errors.AsType[script.Errors](err)
	if !ok || replacement == "" {
		return err
	}
	return append(errs, script.Error{File: p.sc.File, Pos: p.variant.Name.Pos, Msg: replacement})
}
