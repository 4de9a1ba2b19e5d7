package library

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/duel"
	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/prose"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/schedule"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// ownLimit bounds the real time for running all variants of a user's scenario. Most take milliseconds.
const ownLimit = 3 * time.Second

// own is a user's scenario. The outcomes of its variants replace the lesson text.
type own struct {
	sc      *script.Scenario
	limit   time.Duration
	once    sync.Once
	mu      sync.Mutex
	results []outcome

	solving sync.Mutex
	solved  *duel.Own // nil until the puzzle has been searched
	puzzle  *catalog.Activities
}

func newOwn(sc *script.Scenario, limit time.Duration) *own { return &own{sc: sc, limit: limit} }

// outcomes returns the outcome of each variant. Only the first call runs them.
func (o *own) outcomes(ctx context.Context) []outcome {
	o.once.Do(func() { o.results = runVariants(ctx, o.sc, o.limit) })
	o.mu.Lock()
	defer o.mu.Unlock()
	return slices.Clone(o.results)
}

// learn keeps the outcome of a variant that took too long for the list, and has since been opened.
func (o *own) learn(ctx context.Context, r *runner.Result) {
	for i, known := range o.outcomes(ctx) {
		if known.variant == r.Variant && known.err != nil {
			o.mu.Lock()
			o.results[i] = outcomeOf(r)
			o.mu.Unlock()
		}
	}
}

// Prepare runs the user's own scenario, if there is one, and returns the marks that its runs lack.
// It returns early when ctx ends. Without it the first listing runs the scenario, which cannot be interrupted.
func (l *Library) Prepare(ctx context.Context) (strayMarks script.Errors) {
	if own := l.own.Load(); own != nil {
		for _, o := range own.outcomes(ctx) {
			strayMarks = append(strayMarks, o.stray...)
		}
	}
	return strayMarks
}

// outcome is the result of running a variant.
type outcome struct {
	variant string
	run     *runner.Result   // nil if it could not be run or is too long to keep
	failed  []runner.Outcome // the expectations that it does not meet
	err     error            // why it could not be run
	open    bool             // the file gives no verdict
	broken  []string         // the names of the broken invariants
	stray   script.Errors    // the marks that the run lacks
	overlap i18n.Text        // names two clients that work at once, although no invariant breaks
}

func outcomeOf(r *runner.Result) outcome {
	failed := slicex.Filter(r.Expects, func(o runner.Outcome) bool { return o.Status == runner.Failed })
	return outcome{
		variant: r.Variant, failed: failed, broken: r.Trace.Broken(), stray: r.StrayMarks,
		overlap: overlapOf(r.Trace),
		open:    r.Scenario.Variant(r.Variant).Verdict == script.NoVerdict,
	}
}

func overlapOf(t *trace.Trace) i18n.Text {
	if o, found := t.UncheckedOverlap(); found {
		o.First, o.Second = "`"+inCode(o.First)+"`", "`"+inCode(o.Second)+"`"
		return timeline.OverlapText(o)
	}
	return i18n.Text{}
}

func (o *outcome) ok() bool { return o.err == nil && len(o.failed) == 0 }

// errSlow reports that the time limit ended before a variant did.
var errSlow = errors.New("takes too long to find out")

// runVariants runs all variants, within a limit of real time.
func runVariants(ctx context.Context, sc *script.Scenario, limit time.Duration) []outcome {
	ctx, stop := context.WithTimeoutCause(ctx, limit, errSlow)
	defer stop()
	out := make([]outcome, len(sc.Variants))
	for i, v := range sc.Variants {
		out[i] = outcome{variant: v.Name.Text}
		r, err := runner.Settings{Scenario: sc, Variant: v.Name.Text}.Run(ctx)
		switch {
		case ctx.Err() != nil:
			out[i].err = context.Cause(ctx)
		case err != nil:
			out[i].err = err
		default:
			out[i] = outcomeOf(r)
			if r.Trace.Len() <= maxQuizSteps {
				out[i].run = r
			}
		}
	}
	return out
}

// verdict returns the claimed verdict if the run confirms it. Without a claim, the run decides.
func (o *outcome) verdict(claimed catalog.Verdict) catalog.Verdict {
	switch {
	case o.err != nil:
		return catalog.Unjudged
	case !o.ok():
		return catalog.Unexpected
	case o.open && (len(o.broken) > 0 || !o.overlap.IsZero()):
		return catalog.GoesWrong
	case o.open:
		return catalog.StaysRight
	default:
		return claimed
	}
}

// describe returns the scenario's entry for the list. Each variant reports only its own outcome.
func (o *own) describe(lang i18n.Lang) catalog.Lesson {
	out := Describe(o.sc)
	out.Summary = prose.Escape(o.sc.Narration(script.StartMark, ""))
	outcomes, bad, slow := o.outcomes(context.Background()), 0, 0
	for i := range outcomes {
		v := &out.Variants[i]
		v.Verdict = outcomes[i].verdict(v.Verdict)
		v.Text, v.Spoiler = outcomes[i].brief(lang, v.Verdict), outcomes[i].ok()
		if errors.Is(outcomes[i].err, errSlow) {
			slow++
		} else if !outcomes[i].ok() {
			bad++
		}
	}
	switch {
	case bad == 0 && out.Summary != "": // the file introduces itself
		out.Question = prose.Escape(o.sc.Title)
	case bad == 0 && o.sc.CheckExpectations() != nil:
		out.Question = i18n.New("Does this run break a rule?", "这个场景会违反规则吗？").In(lang)
	default:
		out.Question = countVariants(lang, len(outcomes), bad, slow)
	}
	return out
}

// puzzleSummary returns Markdown about all variants, or the zero text if no puzzle has been searched.
func (o *own) puzzleSummary() i18n.Text {
	o.solving.Lock()
	defer o.solving.Unlock()
	if o.solved == nil {
		return i18n.Text{}
	}
	return o.solved.Summary()
}

// solve searches the scenario's puzzle, unless an earlier call has succeeded.
func (o *own) solve(ctx context.Context, solver schedule.Solver) (*duel.Own, *catalog.Activities, error) {
	o.solving.Lock()
	defer o.solving.Unlock()
	if o.solved != nil {
		return o.solved, o.puzzle, nil
	}
	for _, name := range []string{catalog.AttackPhase, catalog.PatchPhase} {
		if v := o.sc.Variant(name); v != nil {
			return nil, nil, script.Errors{{File: o.sc.File, Pos: v.Name.Pos, Msg: "links use this name for a part of the puzzle: rename the variant"}}
		}
	}
	solution, err := solver.Solve(ctx, o.sc)
	if err != nil {
		return nil, nil, err
	}
	texts := map[i18n.Lang]catalog.Explanations{}
	for _, lang := range syllabus.Langs {
		texts[lang] = CommonTexts(lang)
	}
	solved := duel.NewOwn(o.sc, solution)
	activities, err := solved.Activities(ctx, texts)
	if err != nil {
		return nil, nil, fmt.Errorf("%s: cannot show its puzzle: %w", script.Printable(o.sc.File), err)
	}
	o.solved, o.puzzle = solved, activities
	return solved, activities, nil
}

// Solve searches the puzzle of the user's scenario, if it has one, and returns it or why it is refused. Without it,
// the first call of [Library.Activities] searches, and shows no progress. The library's cache replaces the solver's.
func (l *Library) Solve(ctx context.Context, solver schedule.Solver) (*schedule.Solution, error) {
	own := l.own.Load()
	if own == nil || !own.sc.IsPuzzle() {
		return nil, nil
	}
	solver.Cache = l.PuzzleCache
	solved, _, err := own.solve(ctx, solver)
	if err != nil {
		return nil, err
	}
	return solved.Solution, nil
}

// userFile is the [origin] of the user's scenario.
type userFile struct {
	*own
	solver schedule.Solver
}

func (userFile) isLesson() bool                        { return false }
func (userFile) subject() *Subject                     { return nil }
func (f userFile) scenario() (*script.Scenario, error) { return f.sc, nil }
func (f userFile) phases() []catalog.Phase             { return duel.OwnPhases(f.sc) }

func (f userFile) activities(ctx context.Context) (*catalog.Activities, error) {
	_, m, err := f.solve(ctx, f.solver)
	return m, err
}

func (f userFile) roundScenario(ctx context.Context, round string, _ int) (*script.Scenario, error) {
	solved, _, err := f.solve(ctx, f.solver)
	if err != nil {
		return nil, err
	}
	return solved.Scenario(ctx, round)
}
