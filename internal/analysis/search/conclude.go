package search

import (
	"context"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/sim/story"
)

// afterInterrupt is how long shrinking goes on after the search was interrupted.
const afterInterrupt = time.Second

// conclude turns suspects into the report's findings, limits and stories.
func (s *searcher) conclude(ctx context.Context, r *Report) error {
	if ctx.Err() != nil {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(context.WithoutCancel(ctx), afterInterrupt)
		defer cancel()
	}
	ranked := s.ranked()
	best := slices.IndexFunc(ranked, func(n *suspect) bool { return n.verdict != KnownLimit || s.subject.isScenario() })
	var err error
	switch {
	case best >= 0:
		ranked = slices.Concat(ranked[best:best+1], ranked[:best], ranked[best+1:])
		r.Findings, err = s.polishAll(ctx, ranked[:1])
	case !slices.ContainsFunc(s.suspects, func(n suspect) bool { return n.err != nil }):
		r.Limits, err = s.polishAll(ctx, onePerLimit(ranked))
	}
	if err == nil && s.EachClass {
		r.Stories, err = s.onePerClass(ctx, ranked)
	}
	if err != nil {
		return err
	}
	return s.reportMishaps(ctx, r)
}

func onePerLimit(ranked []*suspect) []*suspect {
	var out []*suspect
	for _, n := range ranked {
		if !slices.ContainsFunc(out, func(o *suspect) bool { return o.limit == n.limit }) {
			out = append(out, n)
		}
	}
	return out
}

// onePerClass returns the best story without a fault and of each class. A combination is told
// only if none of its classes has a story. With a Budget, shrinking takes at most a quarter of it.
func (s *searcher) onePerClass(ctx context.Context, ranked []*suspect) ([]*Finding, error) {
	if s.Budget > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, s.Budget/4)
		defer cancel()
	}
	var out []*Finding
	for _, n := range ranked {
		if slices.ContainsFunc(out, n.repeats) {
			continue
		}
		f, err := s.polish(ctx, n)
		if err != nil {
			return nil, err
		}
		out = append(out, f)
	}
	return out, nil
}

// repeats reports whether the suspect adds nothing to a story. Almost any two faults can add up
// to an outage or a lost lease, so one story of each is enough.
func (n *suspect) repeats(told *Finding) bool {
	if n.combined() && n.limit == told.Limit && (n.limit == Outage || n.limit == LostLease) {
		return true
	}
	classes := classesOf(told.Story)
	return n.faultless() && len(classes) == 0 ||
		slices.ContainsFunc(n.story.Deviations, func(d story.Deviation) bool { return slices.Contains(classes, d.Class) })
}

func (s *searcher) reportMishaps(ctx context.Context, r *Report) error {
	for _, n := range s.suspects {
		if n.err == nil {
			continue
		}
		st := s.shorten(ctx, n, func(o Outcome) bool {
			verdict, line := mishap(o.Err)
			return verdict == n.verdict && line == n.line
		})
		file, err := draft(st)
		if err != nil {
			return err
		}
		if !s.stuck() {
			if again := Play(context.WithoutCancel(ctx), st); again.Err != nil {
				n.err = again.Err
			}
		}
		r.Findings = append(r.Findings, &Finding{
			Verdict: n.verdict, Story: st, File: file, Threshold: -1, Err: n.err, Line: n.line, setting: n.workload.setting,
		})
	}
	return nil
}

func (s *searcher) stuck() bool {
	return slices.ContainsFunc(s.suspects, func(n suspect) bool { return n.verdict == Stuck })
}

// shorten shrinks and bisects a suspect's story. It gives up after a stuck run, because each
// one costs seconds and a goroutine that never ends.
func (s *searcher) shorten(ctx context.Context, n suspect, same func(Outcome) bool) story.Story {
	if s.stuck() {
		return n.story
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	keeps := func(o Outcome) bool {
		if o.stuck() {
			s.noteMishap(n.workload, o)
			cancel()
		}
		return !o.Missed && same(o) && ctx.Err() == nil
	}
	st := shrink(n.story, func(st story.Story) bool { return ctx.Err() == nil && keeps(Play(ctx, st)) })
	for i, d := range st.Deviations {
		if HasThreshold(d.Class) {
			st = Bisect(ctx, st, i, keeps)
		}
	}
	return st
}

func (s *searcher) polishAll(ctx context.Context, suspects []*suspect) ([]*Finding, error) {
	var out []*Finding
	for _, n := range suspects {
		f, err := s.polish(ctx, n)
		if err != nil {
			return nil, err
		}
		out = append(out, f)
	}
	return out, nil
}

// polish shortens a violation's story and replays it, once. The replay ignores the end of ctx.
func (s *searcher) polish(ctx context.Context, n *suspect) (*Finding, error) {
	if n.finding != nil {
		return n.finding, nil
	}
	st := s.shorten(ctx, *n, func(o Outcome) bool {
		return o.Breaks(n.invariant) && o.Limit(n.invariant) == n.limit && (n.verdict != Defect || s.withstands(ctx, *n, o.Story))
	})
	ctx = context.WithoutCancel(ctx)
	f, err := Explain(ctx, st, n.invariant)
	if err != nil {
		return nil, err
	}
	f.Verdict, f.Withstood, f.setting = n.verdict, n.withstood, n.workload.setting
	if f.Declared = s.subject.declares(f.Limit); f.Verdict == Defect {
		f.Limit, f.Avoidable = "", f.Limit
	}
	if f.Neighbour == nil && f.Verdict == Defect {
		if ref := Play(ctx, s.onReference(*n, st)); !ref.Missed && !ref.Breaks(n.invariant) {
			f.Neighbour = ref.Trace
		}
	}
	n.finding = f
	return f, nil
}
