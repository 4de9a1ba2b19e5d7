package whatif

import (
	"cmp"
	"context"
	"math/rand/v2"
	"slices"
	"sync"

	"github.com/lockstep-sim/lockstep/internal/analysis/search"
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/sim/story"
)

// Search tries the faults that package search suggests for a run: every single one, then
// samples of two, three and more. Unlike [search.Search], it keeps the scenario's clients and
// faults, so that a finding is a change, and it can be continued. It implements [catalog.Search].
type Search struct {
	x       *Experiment
	samples int // the runs of each round after the first

	mu       sync.Mutex
	base     search.Outcome
	classes  []story.Class
	random   *rand.Rand
	queue    [][]story.Deviation
	progress catalog.SearchProgress
	singles  int
	found    []way
	outages  bool // a run was passed over because its faults outlasted the bound
	unjudged int
}

// Search returns a search for further faults that break a rule which holds so far. If the
// run keeps its data right, only rules about data count, because a pause gives almost any
// lock two believers.
func (x *Experiment) Search() *Search {
	return &Search{x: x, samples: 2000, random: rand.New(rand.NewPCG(0, 0))}
}

// Next implements [catalog.Search]. The errors are those of [Experiment.Run].
func (s *Search) Next(ctx context.Context, progress func(catalog.SearchProgress)) (*catalog.SearchResult, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	report := func(note i18n.Text) {
		if p := s.progress; progress != nil {
			p.Note = catalog.WordsOf(note)
			progress(p)
		}
	}
	if err := s.begin(ctx); err != nil && ctx.Err() == nil {
		return nil, err
	}
	for ctx.Err() == nil {
		if s.progress.Tried < s.progress.Of {
			if h := s.step(ctx); h != nil {
				return s.tell(s.shorten(ctx, h, report)), nil
			}
			report(i18n.Text{})
			continue
		}
		result, faults := s.withstood(), s.progress.Faults
		if result.More {
			s.queue, s.progress = nil, catalog.SearchProgress{Faults: faults + 1, Of: s.samples, Runs: s.progress.Runs}
		}
		if faults >= search.DefaultFaults || !result.More {
			return result, nil
		}
	}
	return s.stopped(), nil
}

// begin queues the single faults, unless it has done so before.
func (s *Search) begin(ctx context.Context) error {
	if s.progress.Faults > 0 {
		return nil
	}
	s.base, s.classes, s.queue = s.play(ctx, nil), nil, nil
	others := slices.DeleteFunc(slices.Clone(search.Classes), func(c story.Class) bool { return c == story.Restore })
	for _, class := range append(others, story.Restore) { // it takes three faults to write
		// Classes that rewrite a client's steps have no fault line, and fail here too.
		candidates := s.base.Candidates(class)
		if len(candidates) == 0 || !s.x.plus(candidates[0].String()).possible(ctx) {
			continue
		}
		s.classes = append(s.classes, class)
		for _, c := range candidates {
			s.queue = append(s.queue, []story.Deviation{c.Deviation})
		}
	}
	if err := cmp.Or(s.base.Err, ctx.Err()); err != nil {
		return err
	}
	s.singles, s.progress = len(s.queue), catalog.SearchProgress{Faults: 1, Of: len(s.queue)}
	return nil
}

func (s *Search) with(faults []story.Deviation) *Experiment {
	var texts []string
	for _, d := range faults {
		texts = append(texts, d.String())
	}
	return s.x.plus(texts...)
}

func (s *Search) play(ctx context.Context, faults []story.Deviation) search.Outcome {
	o := search.Outcome{Story: story.Story{Base: s.x.settings, Deviations: faults}}
	r, err := s.with(faults).Run(ctx)
	if o.Err = err; err == nil {
		o.Trace = r.Trace
	}
	return o
}

// step tries the next faults, and returns them if they are a new way to break the run.
// If ctx ends, they stay in the queue.
func (s *Search) step(ctx context.Context) *hit {
	if len(s.queue) == 0 {
		s.combine(ctx)
	}
	o := s.play(ctx, s.queue[0])
	h := s.judge(o, "")
	if h != nil {
		h = s.essential(ctx, h)
	}
	if ctx.Err() != nil {
		return nil
	}
	s.queue = s.queue[1:]
	s.progress.Tried++
	s.progress.Runs++
	if o.Err != nil {
		s.unjudged++
	}
	if h == nil || slices.ContainsFunc(s.found, h.way().includes) {
		return nil
	}
	s.found = append(s.found, h.way())
	return h
}

// combine queues a few random combinations. Each further fault comes from the run of those
// before it, so that it can strike the code that recovers from them.
func (s *Search) combine(ctx context.Context) {
	const followUps = 8
	extend := func(o search.Outcome) []story.Deviation {
		class := s.classes[s.random.IntN(len(s.classes))]
		candidates := o.Candidates(class)
		if len(candidates) == 0 {
			candidates = s.base.Candidates(class)
		}
		return o.Story.With(candidates[s.random.IntN(len(candidates))].Deviation).Deviations
	}
	o := s.base
	for range s.progress.Faults - 1 {
		o = s.play(ctx, extend(o))
	}
	for range followUps {
		s.queue = append(s.queue, extend(o))
	}
}
