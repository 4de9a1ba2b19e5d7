package search

import (
	"context"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/sim/story"
)

// afterInterrupt is how long shrinking goes on after the search was interrupted.
const afterInterrupt = time.Second

// conclude turns suspects into the report's findings.
func (s *searcher) conclude(ctx context.Context, r *Report) error {
	if ctx.Err() != nil {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(context.WithoutCancel(ctx), afterInterrupt)
		defer cancel()
	}
	if best := s.answer(); best != nil {
		f, err := s.polish(ctx, *best)
		if err != nil {
			return err
		}
		r.Findings = append(r.Findings, f)
	} else if !slices.ContainsFunc(s.suspects, func(n suspect) bool { return n.err != nil }) {
		for _, n := range slices.SortedStableFunc(slices.Values(s.suspects), func(a, b suspect) int { return a.rank() - b.rank() }) {
			f, err := s.polish(ctx, n)
			if err != nil {
				return err
			}
			r.Limits = append(r.Limits, f)
		}
	}
	return s.reportMishaps(ctx, r)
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

// polish shortens a violation's story and replays it. The replay ignores the end of ctx.
func (s *searcher) polish(ctx context.Context, n suspect) (*Finding, error) {
	st := s.shorten(ctx, n, func(o Outcome) bool {
		return o.Breaks(n.invariant) && o.Limit(n.invariant) == n.limit &&
			(n.verdict != Defect || !Play(ctx, s.subject.onReference(o.Story)).fails(n.invariant))
	})
	ctx = context.WithoutCancel(ctx)
	f, err := Explain(ctx, st, n.invariant)
	if err != nil {
		return nil, err
	}
	f.Verdict, f.Withstood, f.setting = n.verdict, n.withstood, n.workload.setting
	if f.Neighbour == nil && f.Verdict == Defect {
		if ref := Play(ctx, s.subject.onReference(st)); !ref.Missed && !ref.Breaks(n.invariant) {
			f.Neighbour = ref.Trace
		}
	}
	return f, nil
}
