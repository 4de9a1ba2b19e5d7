// Package search looks for short stories of faults that break a lock. It knows what each
// kind of lock offers and which reference it imitates, but nothing of its defects.
//
// A [Searcher] explores stories and returns the failures that a judge accepts, and a
// [Shrinker] makes them small. [Search] joins the two, with the reference lock as the judge.
package search

import (
	"context"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/sim/story"
)

// Plan says what a [Searcher] explores, and which failures count.
type Plan struct {
	Workloads []*Workload
	// Judge reports whether a failure counts and is new. It runs on the goroutine that calls
	// Next, in the order of the stories, and may change the suspect. If ctx ends meanwhile,
	// it gets the same failure again in the next call.
	Judge func(ctx context.Context, n *Suspect) bool
	// Run runs a story, and must be safe for concurrent use. Nil means [Play].
	Run func(context.Context, story.Story) Outcome
	// Order lists the classes in the order of their single deviations. Nil means [AllClasses].
	Order []story.Class
	// RoundRuns, if positive, is the length of round n > 1, whose stories have n deviations each.
	// With 0, the second round is the last one, has no fixed length, and mixes all sizes.
	RoundRuns int
}

// Searcher explores stories in rounds: first the workloads and every single deviation, then
// random combinations. It holds no goroutine between calls, and is not safe for concurrent use.
type Searcher struct {
	plan Plan
	opts Options

	round     int         // from 1
	roundEnd  int         // the value of tried.Combinations that ends the round, with RoundRuns
	workloads []*Workload // not judged yet
	queue     []batch
	pool      pool // runs the first batch of the queue
	random    rand.PCG
	deadEnds  int // see maxDeadEnds

	accepted []*Suspect    // not returned yet
	defect   bool          // a defect was accepted, so combinations are needless
	finished []story.Class // these have shown a grave defect
	settled  bool          // the same once a library's core is done, which may show a further defect
	done     bool          // further stories cannot improve the answer
	failure  error         // of a library's driver; it ends the search

	core     int // see Report.Core
	tried    Tried
	unjudged []Outcome
	slow     []slowStory
	spent    time.Duration // of the budget
}

// New returns a searcher that has tried nothing yet. The error is for wrong options.
func New(plan Plan, opts Options) (*Searcher, error) {
	opts, err := opts.resolved()
	if err != nil {
		return nil, err
	}
	if plan.Run == nil {
		plan.Run = Play
	}
	if plan.Order == nil {
		plan.Order = AllClasses
	}
	s := &Searcher{plan: plan, opts: opts, round: 1, workloads: plan.Workloads, random: *rand.NewPCG(opts.Seed, uint64(opts.Shard))}
	s.queueSingles()
	return s, nil
}

// Tried counts the stories so far.
func (s *Searcher) Tried() Tried { return s.tried }

// Next returns the next failure that the judge accepts, or else nil and the reason to stop.
// After a failure, [EndOfRound] or [Interrupted], a further call continues the search. The
// failures do not depend on the number of workers, or on where the search was interrupted.
func (s *Searcher) Next(ctx context.Context) (*Suspect, EndReason) {
	defer collectRarely()()
	timed, cancel := s.opts.within(ctx, s.opts.Budget-s.spent)
	defer cancel()
	defer func(start time.Time) { s.spent += time.Since(start) }(time.Now())
	for len(s.accepted) == 0 {
		budget := timed
		if s.opts.WholeCore && s.tried.Runs() < s.core {
			budget = ctx
		}
		ending := s.ending(ctx, budget)
		if ending == "" {
			ending = s.step(budget)
		} else if i := slices.IndexFunc(s.workloads, (*Workload).stuck); i >= 0 {
			// This run has left a goroutine behind, so it is reported whatever ends the search.
			s.record(budget, s.workloads[i], s.workloads[i].Outcome, "")
			s.workloads, ending = nil, ""
		}
		if ending != "" {
			return nil, ending
		}
	}
	n := s.accepted[0]
	s.accepted = s.accepted[1:]
	return n, ""
}

// ending returns why no further story may be tried, or "".
func (s *Searcher) ending(ctx, budget context.Context) EndReason {
	switch {
	case s.done:
		return Found
	case ctx.Err() != nil:
		return Interrupted
	case budget.Err() != nil:
		return OutOfTime
	case s.outOfRuns():
		return OutOfRuns
	}
	return ""
}

func (s *Searcher) outOfRuns() bool { return s.opts.Runs > 0 && s.tried.Runs() >= s.opts.Runs }

func (s *Searcher) roundIsFull() bool {
	return s.round > 1 && s.plan.RoundRuns > 0 && s.tried.Combinations >= s.roundEnd
}

// step does the next piece of work, and returns "" unless that ends a round.
func (s *Searcher) step(ctx context.Context) EndReason {
	switch {
	case len(s.workloads) > 0:
		if w := s.workloads[0]; s.record(ctx, w, w.Outcome, "") {
			s.workloads = s.workloads[1:]
		}
	case len(s.queue) > 0:
		s.runBatch(ctx)
	case s.round > 1 && !s.roundIsFull() && s.deadEnds < maxDeadEnds:
		s.queueCombinations(ctx)
	default:
		return s.endRound()
	}
	return ""
}

func (s *Searcher) endRound() EndReason {
	if s.round == 1 && s.defect {
		return Found
	}
	if s.round >= s.opts.Faults || s.round > 1 && s.plan.RoundRuns == 0 || len(s.combinable()) == 0 {
		return Exhausted
	}
	s.round++
	s.roundEnd, s.deadEnds = s.tried.Combinations+s.plan.RoundRuns, 0
	return EndOfRound
}

// runBatch works on the first batch of the queue until Next has something to return.
func (s *Searcher) runBatch(ctx context.Context) {
	b := &s.queue[0]
	if s.done = s.settled && !b.core; s.done {
		return
	}
	if len(b.candidates) == 0 || slices.Contains(s.finished, b.class) || s.roundIsFull() {
		s.queue, s.pool = s.queue[1:], pool{}
		return
	}
	candidates := b.candidates
	run := func(i int) Outcome { return s.plan.Run(ctx, b.base.With(candidates[i].Deviation)) }
	for i, o := range s.pool.outcomes(ctx, s.opts.workersFor(b.workload), len(candidates), run) {
		if s.record(ctx, b.workload, o, candidates[i].Role) {
			b.candidates = candidates[i+1:]
		}
		if len(s.accepted) > 0 || s.done || ctx.Err() != nil || s.outOfRuns() || s.roundIsFull() {
			return
		}
	}
}

// record judges a story and counts it. It returns false if the end of ctx has cut the judging short.
func (s *Searcher) record(ctx context.Context, w *Workload, o Outcome, role Role) bool {
	err := o.driverFailure()
	if err != nil && o.Err == nil { // with jitter, a fault may have struck earlier than planned
		err = s.plan.Run(ctx, w.Story).driverFailure()
	}
	if err != nil && ctx.Err() == nil {
		s.failure, s.done = err, true
		return false
	}
	s.judge(ctx, mishapSuspect(w, o))
	for _, invariant := range o.Broken() {
		inherited := len(o.Story.Deviations) > 0 && w.Breaks(invariant)
		if !s.done && !o.Missed && !inherited {
			s.judge(ctx, &Suspect{Outcome: o, Invariant: invariant, workload: w, role: role})
		}
	}
	if ctx.Err() != nil && !o.stuck() {
		return false
	}
	s.tried.add(o)
	s.noteSlowness(w, o)
	if o.Err != nil && len(s.unjudged) < maxUnjudged {
		s.unjudged = append(s.unjudged, o)
	}
	if s.opts.Progress != nil {
		s.opts.Progress(s.tried, s.core, s.settled && len(s.accepted) == 0)
	}
	return true
}

// judge passes a suspect, unless it is nil, to the judge, and skips the stories that its verdict makes needless.
func (s *Searcher) judge(ctx context.Context, n *Suspect) {
	if n == nil || !s.plan.Judge(ctx, n) {
		return
	}
	s.accepted = append(s.accepted, n)
	s.defect = s.defect || n.verdict == Defect
	switch {
	case n.grave() && !n.combined() && !s.opts.EachClass && libraryOf(n.Story.Base) != nil:
		s.settled = true
	case n.verdict == Stuck, n.grave() && (n.combined() || !s.opts.EachClass):
		s.done = true
	case n.grave() && !n.faultless():
		s.finished = append(s.finished, n.class())
	}
}

// retract undoes the effect of a grave suspect that has turned out not to count.
// Another one may have counted before it.
func (s *Searcher) retract(n *Suspect, another bool) {
	s.done, s.defect, s.settled = s.failure != nil, another, s.settled && another
	s.finished = slices.DeleteFunc(s.finished, func(c story.Class) bool { return c == n.class() })
}
