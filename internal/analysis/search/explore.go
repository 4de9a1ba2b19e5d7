package search

import (
	"context"
	"math/rand/v2"
	"slices"

	"github.com/lockstep-sim/lockstep/sim/story"
)

// searcher holds the state of one search.
type searcher struct {
	Options
	subject   Subject
	workloads []*Workload
	tried     Tried
	unjudged  []Outcome
	surveys   map[surveyKey]*survey
	shared    map[limitKey]bool // the known limits that the reference has too
	suspects  []suspect         // the first of each sort
	sorts     map[string]bool
	settled   bool // further stories cannot improve the answer
}

// batch is a list of deviations to try, one at a time, on top of a story.
type batch struct {
	class      story.Class // of single deviations
	workload   *Workload
	base       story.Story
	candidates []Candidate
}

// How many deviations of one class and workload each round tries. The last takes the rest.
const (
	firstRound  = 40
	secondRound = 400
	followUps   = 16 // after each random beginning of a combination
)

// explore tries stories, simple ones first, and collects suspects.
func (s *searcher) explore(parent context.Context) Ending {
	ctx := parent
	if s.Budget > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(parent, s.Budget)
		defer cancel()
	}
	singles := s.singles()
	for _, w := range s.workloads {
		if w.stuck() || s.goesOn(ctx) {
			s.record(ctx, w, w.Outcome, "")
		}
	}
	for _, b := range singles {
		s.try(ctx, b)
	}
	s.settled = s.settled || s.goesOn(ctx) && slices.ContainsFunc(s.suspects, func(n suspect) bool { return n.verdict == Defect })
	s.combine(ctx)
	switch {
	case s.settled:
		return Found
	case parent.Err() != nil:
		return Interrupted
	case ctx.Err() != nil:
		return OutOfTime
	case !s.goesOn(ctx):
		return OutOfRuns
	}
	return Exhausted
}

func (s *searcher) goesOn(ctx context.Context) bool {
	return !s.settled && ctx.Err() == nil && (s.Runs == 0 || s.tried.Runs() < s.Runs)
}

// singles returns this shard's single deviations in the order of the rounds. It also samples
// the classes that are left out, so that a class gets the same stories whichever others are tried.
func (s *searcher) singles() []batch {
	var rounds [3][]batch
	random, dealt := rand.New(rand.NewPCG(s.Seed, 0)), 0
	for _, class := range AllClasses {
		for _, w := range s.workloads {
			if !slices.Contains(w.Classes, class) {
				continue
			}
			rest := slices.DeleteFunc(w.Candidates(class), func(Candidate) bool { dealt++; return dealt%s.Shards != s.Shard-1 })
			wanted := s.wants(class) && len(rest) > 0
			if wanted {
				s.tried.AllSingles += len(rest)
			}
			for round, size := range []int{firstRound, secondRound, len(rest)} {
				if round > 0 || slices.Contains(w.early, class) {
					b := batch{class: class, workload: w, base: w.Story}
					if b.candidates, rest = sample(rest, size, random); wanted {
						rounds[round] = append(rounds[round], b)
					}
				}
			}
		}
	}
	return slices.Concat(rounds[:]...)
}

// sample cuts all into n equal stretches and picks one item of each.
func sample[T any](all []T, n int, random *rand.Rand) (picked, rest []T) {
	if len(all) <= n {
		return all, nil
	}
	for i := range n {
		stretch := all[i*len(all)/n : (i+1)*len(all)/n]
		k := random.IntN(len(stretch))
		picked, rest = append(picked, stretch[k]), append(append(rest, stretch[:k]...), stretch[k+1:]...)
	}
	return picked, rest
}

// combine tries random combinations. Each further deviation is taken from the run of those
// before it, so that it can strike the code that recovers from them.
func (s *searcher) combine(ctx context.Context) {
	usable := slices.DeleteFunc(slices.Clone(s.workloads), func(w *Workload) bool { return !slices.ContainsFunc(w.Classes, s.wants) })
	if s.Faults < 2 || len(usable) == 0 {
		return
	}
	random := rand.New(rand.NewPCG(s.Seed, uint64(s.Shard)))
	const patience = 200 // beginnings in a row that lead to no story
	for barren := 0; s.goesOn(ctx) && barren < patience; barren++ {
		w := usable[random.IntN(len(usable))]
		classes := slices.DeleteFunc(slices.Clone(w.Classes), func(c story.Class) bool { return !s.wants(c) })
		pick := func(o Outcome, n int) []Candidate {
			picked, _ := sample(o.Candidates(classes[random.IntN(len(classes))]), n, random)
			return picked
		}
		o := w.Outcome
		for range 1 + random.IntN(s.Faults-1) {
			if next := pick(o, 1); len(next) > 0 {
				o = Play(ctx, o.Story.With(next[0].Deviation))
			}
		}
		s.noteMishap(w, o)
		if next := pick(o, followUps); len(next) > 0 && len(o.Story.Deviations) > 0 {
			s.try(ctx, batch{workload: w, base: o.Story, candidates: next})
			barren = 0
		}
	}
}

func (b batch) stories() []story.Story {
	out := make([]story.Story, len(b.candidates))
	for i, c := range b.candidates {
		out[i] = b.base.With(c.Deviation)
	}
	return out
}

// try plays a batch, until its class has shown a grave defect.
func (s *searcher) try(ctx context.Context, b batch) {
	over := func() bool {
		return !s.goesOn(ctx) || b.class != "" && slices.ContainsFunc(s.suspects, func(n suspect) bool { return n.grave() && n.class() == b.class })
	}
	if over() {
		return
	}
	for i, o := range PlayAll(ctx, s.workersFor(b.workload), b.stories()) {
		if s.record(ctx, b.workload, o, b.candidates[i].Role); over() {
			return
		}
	}
}

// workersFor returns fewer workers for long runs, whose traces take much memory.
func (s *searcher) workersFor(w *Workload) int {
	const eventsAtOnce = 20_000
	return min(s.Workers, 1+eventsAtOnce/(1+w.Trace.Len()))
}

// record counts a story and judges it.
func (s *searcher) record(ctx context.Context, w *Workload, o Outcome, role Role) {
	switch len(o.Story.Deviations) {
	case 0:
		s.tried.Workloads++
	case 1:
		s.tried.Singles++
	default:
		s.tried.Combinations++
	}
	if o.Err != nil {
		const kept = 3
		if s.tried.Unjudged++; len(s.unjudged) < kept {
			s.unjudged = append(s.unjudged, o)
		}
		s.noteMishap(w, o)
	}
	s.judge(ctx, w, o, role)
	if s.Progress != nil {
		s.Progress(s.tried)
	}
}
