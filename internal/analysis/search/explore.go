package search

import (
	"context"
	"math/rand/v2"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/story"
)

// batch is a list of deviations to try, one at a time, on top of a story.
type batch struct {
	class      story.Class // empty for combinations
	workload   *Workload
	base       story.Story
	candidates []Candidate
	core       bool // part of a library's core
}

const (
	// The single deviations of one class and workload are tried in three passes: two samples
	// of these sizes, and then the rest.
	firstSample  = 40
	secondSample = 400

	followUps   = 16  // last deviations to try after each random prefix of a combination
	maxDeadEnds = 200 // prefixes in a row that lead to no story; then the round ends
)

// queueSingles queues this shard's single deviations. It also samples the classes that are
// left out, so that a class gets the same stories whichever others are tried.
func (s *Searcher) queueSingles() {
	var likely, last []batch
	var passes [3][]batch
	seen := situations{}
	random, dealt := rand.New(rand.NewPCG(s.opts.Seed, 0)), 0
	otherShard := func(Candidate) bool {
		dealt++
		return dealt%s.opts.Shards != s.opts.Shard-1
	}
	for _, class := range s.plan.Order {
		for _, w := range s.plan.Workloads {
			if !slices.Contains(w.Classes, class) {
				continue
			}
			rest := slices.DeleteFunc(w.Candidates(class), otherShard)
			if libraryOf(w.Story.Base) != nil && s.opts.wants(class) {
				b := batch{class: class, workload: w, base: w.Story, core: true}
				mild := b
				b.candidates, mild.candidates, rest = seen.split(w, rest)
				likely, last = append(likely, b), append(last, mild)
			}
			for pass, size := range []int{firstSample, secondSample, len(rest)} {
				if pass == 0 && !slices.Contains(w.early, class) {
					continue
				}
				b := batch{class: class, workload: w, base: w.Story}
				if b.candidates, rest = sample(rest, size, random); s.opts.wants(class) {
					passes[pass] = append(passes[pass], b)
				}
			}
		}
	}
	s.queue = slices.Concat(likely, last, passes[0], passes[1], passes[2])
	if likely == nil { // a lock that is no library runs fast enough for a larger core
		likely = passes[0]
	}
	s.core, s.tried.AllSingles = len(s.plan.Workloads)+stories(likely)+stories(last), stories(s.queue)
}

func stories(batches []batch) int {
	return slicex.Sum(batches, func(b batch) int { return len(b.candidates) })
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

// combinable returns the workloads that have a class of fault to try.
func (s *Searcher) combinable() []*Workload {
	return slices.DeleteFunc(slices.Clone(s.plan.Workloads), func(w *Workload) bool { return !slices.ContainsFunc(w.Classes, s.opts.wants) })
}

// queueCombinations queues a few combinations with a common random prefix. Each deviation is
// taken from the run of those before it, so that it can strike the code that recovers from them.
func (s *Searcher) queueCombinations(ctx context.Context) {
	source := s.random // a copy, so that an interrupted call draws the same again
	random, workloads := rand.New(&source), s.combinable()
	w := workloads[random.IntN(len(workloads))]
	classes := slices.DeleteFunc(slices.Clone(w.Classes), func(c story.Class) bool { return !s.opts.wants(c) })
	pick := func(o Outcome, n int) []Candidate {
		picked, _ := sample(o.Candidates(classes[random.IntN(len(classes))]), n, random)
		return picked
	}
	prefix, length := w.Outcome, s.round-1
	if s.plan.RoundRuns == 0 {
		length += random.IntN(s.opts.Faults - 1)
	}
	for range length {
		if next := pick(prefix, 1); len(next) > 0 {
			prefix = s.plan.Run(ctx, prefix.Story.With(next[0].Deviation))
		}
	}
	if s.judge(ctx, mishapSuspect(w, prefix)); ctx.Err() != nil {
		return
	}
	s.deadEnds++
	if last := pick(prefix, followUps); len(last) > 0 && len(prefix.Story.Deviations) >= s.round-1 {
		s.queue, s.deadEnds = []batch{{workload: w, base: prefix.Story, candidates: last}}, 0
	}
	s.random = source
}
