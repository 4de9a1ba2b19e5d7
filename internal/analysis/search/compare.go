package search

import (
	"context"
	"math/rand/v2"
	"slices"

	"github.com/lockstep-sim/lockstep/sim/story"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// compare returns how many stories like the suspect's the reference withstands, or 0 if it
// fails one. It is for violations that no known limit explains.
func (s *searcher) compare(ctx context.Context, n suspect, role Role) (runs int) {
	same := Play(ctx, s.onReference(n, n.story))
	if same.fails(n.invariant) {
		return 0
	}
	if same.judged() {
		runs = 1
	}
	if n.faultless() {
		return runs
	}
	v := s.survey(ctx, n, role)
	if v.failed[n.invariant] {
		return 0
	}
	return runs + v.runs
}

// challenge is like compare for a violation that a known limit explains. Whether a limit shows
// in one story can be a matter of timing, so the reference must withstand the whole class of
// fault, and not merely because its waiters are slower. The limit stands if the lock declares it,
// and in a combination, whose faults can add up to the limit of any lock.
func (s *searcher) challenge(ctx context.Context, n suspect, at int64) (runs int) {
	key := limitKey{n.workload, n.class(), n.invariant}
	if n.combined() || s.subject.declares(n.limit) || s.shared[key] {
		return 0
	}
	same := Play(ctx, s.onReference(n, n.story))
	if same.judged() {
		if s.shared[key] = same.Breaks(n.invariant) || deceived(same.Trace, at); s.shared[key] {
			return 0
		}
		runs = 1
	}
	if n.faultless() {
		return runs
	}
	v := s.survey(ctx, n, anyRole)
	if s.shared[key] = v.broke[n.invariant]; s.shared[key] {
		return 0
	}
	return runs + v.runs
}

// limitKey names the violations of one invariant under one class of fault.
type limitKey struct {
	workload  *Workload
	class     story.Class
	invariant string
}

// deceived reports whether, at a time, a client believes that it holds a lock that the store
// no longer gives it.
func deceived(t *trace.Trace, at int64) bool {
	world := t.At(t.StepBefore(at))
	return slices.ContainsFunc(world.Actors, func(a trace.ActorView) bool {
		return slices.ContainsFunc(a.Beliefs, func(b trace.Belief) bool { return world.Truth[b.Lock].Owner != a.Name })
	})
}

// withstands reports whether the reference gets through a variation of a defect's story.
func (s *searcher) withstands(ctx context.Context, n suspect, st story.Story) bool {
	o := Play(ctx, s.onReference(n, st))
	if n.limit != "" {
		return o.Missed || !o.Breaks(n.invariant)
	}
	return !o.fails(n.invariant)
}

// onReference returns a story with the reference in the place of the suspect's lock. A lock
// with a fixed lease has the limits of a fixed lease, so the reference then does without renewals.
func (s *searcher) onReference(n suspect, st story.Story) story.Story {
	st = s.subject.onReference(st)
	if n.limit != "" && s.fixedLease() {
		st.Base.Params["renew"] = "off"
	}
	return st
}

func (s *searcher) fixedLease() bool {
	return !s.subject.isScenario() && !slices.ContainsFunc(s.workloads, func(w *Workload) bool { return w.Name == renewals })
}

// judged reports whether the run says anything about the lock.
func (o Outcome) judged() bool { return o.Err == nil && !o.Missed }

// fails reports whether the run breaks an invariant without a known limit to explain it.
func (o Outcome) fails(invariant string) bool {
	return !o.Missed && o.Breaks(invariant) && o.Limit(invariant) == ""
}

// survey is how the reference fares under the deviations of one class and role. The same
// story alone would prove little, because the reference may send other commands.
type survey struct {
	runs int
	// broke holds the invariants that any run broke, and failed those that no limit explains.
	broke, failed map[string]bool
}

type surveyKey struct {
	workload *Workload
	class    story.Class
	role     Role
}

const (
	surveySize      = 150
	anyRole    Role = "any" // only for challenges
)

func (s *searcher) survey(ctx context.Context, n suspect, role Role) *survey {
	key := surveyKey{n.workload, n.class(), role}
	if v := s.surveys[key]; v != nil {
		return v
	}
	v := &survey{broke: map[string]bool{}, failed: map[string]bool{}}
	s.surveys[key] = v
	base := Play(ctx, s.onReference(n, n.workload.Story))
	alike := slices.DeleteFunc(base.Candidates(key.class), func(c Candidate) bool { return role != anyRole && c.Role != role })
	alike, _ = sample(alike, surveySize, rand.New(rand.NewPCG(s.Seed, 0)))
	for _, o := range PlayAll(ctx, s.workersFor(n.workload), batch{base: base.Story, candidates: alike}.stories()) {
		if !o.judged() {
			continue
		}
		v.runs++
		for _, invariant := range o.Broken() {
			v.broke[invariant], v.failed[invariant] = true, v.failed[invariant] || o.fails(invariant)
		}
	}
	return v
}
