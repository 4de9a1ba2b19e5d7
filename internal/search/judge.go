package search

import (
	"cmp"
	"context"
	"math/rand/v2"
	"slices"

	"github.com/lockstep-sim/lockstep/sim/story"
)

// Verdict says what a finding means.
type Verdict string

// The verdicts.
const (
	// Defect means that the reference lock withstands the same.
	Defect Verdict = "defect"
	// KnownLimit means that a correct lock breaks in this way too; see [Limit].
	KnownLimit Verdict = "limit"
	// Unexplained means that no known limit applies, and the reference does no better. The
	// cause may be the lock, or the scenario's steps and checks.
	Unexplained Verdict = "unexplained"
	// Panic and Stuck mean that the lock's code did not get through the run.
	Panic Verdict = "panic"
	Stuck Verdict = "stuck"
)

// suspect is a story that went wrong, before it is shrunk.
type suspect struct {
	workload  *Workload
	story     story.Story
	verdict   Verdict
	invariant string
	limit     Limit
	withstood int // similar stories that the reference has withstood
	err       error
	line      string
}

// note keeps a suspect unless there is one of its sort.
func (s *searcher) note(n suspect) {
	if !slices.ContainsFunc(s.suspects, func(o suspect) bool {
		return o.verdict == n.verdict && o.limit == n.limit && o.line == n.line && o.rank() == n.rank()
	}) {
		s.suspects = append(s.suspects, n)
	}
}

func (s *searcher) noteMishap(w *Workload, o Outcome) {
	if verdict, line := mishap(o.Err); verdict != "" {
		s.note(suspect{workload: w, story: o.finite(), verdict: verdict, err: o.Err, line: line})
		s.settled = s.settled || verdict == Stuck
	}
}

// judge notes the violations of a run, except those that its workload has anyway.
func (s *searcher) judge(ctx context.Context, w *Workload, o Outcome, role Role) {
	plain := len(o.Story.Deviations) == 0
	for _, invariant := range o.Broken() {
		if s.settled || o.Missed || !plain && w.Breaks(invariant) {
			continue
		}
		n := suspect{workload: w, story: o.Story, verdict: Unexplained, invariant: invariant, limit: o.Limit(invariant)}
		if n.withstood = s.compare(ctx, n, role); n.withstood > 0 {
			n.verdict = Defect
		} else if n.limit != "" {
			n.verdict = KnownLimit
		}
		if ctx.Err() != nil { // the comparison is incomplete
			return
		}
		s.note(n)
		alone := s.subject.reference() == ""
		s.settled = n.verdict == Defect && w.Name != crowd || alone && (plain || n.verdict == Unexplained && !s.subject.isScenario())
	}
}

// limitsByHarm lists the known limits, the most harmful first.
var limitsByHarm = []Limit{Unfenced, PausedHolder, Revoked, LostState, Outage}

// rank orders suspects by how much they say; lower is better.
func (n suspect) rank() int {
	first := []bool{
		n.verdict == Defect && n.workload.Name != crowd,
		n.verdict == Defect,
		n.verdict == Unexplained && len(n.story.Deviations) == 0,
		n.verdict == Unexplained && aboutSafety(n.invariant),
	}
	if i := slices.Index(first, true); i >= 0 {
		return i
	}
	return len(first) + slices.Index(limitsByHarm, cmp.Or(n.limit, Outage))
}

// answer returns the best suspect that counts as a finding, or nil.
func (s *searcher) answer() *suspect {
	var best *suspect
	for i, n := range s.suspects {
		counts := n.err == nil && (n.verdict != KnownLimit || s.subject.isScenario())
		if counts && (best == nil || n.rank() < best.rank()) {
			best = &s.suspects[i]
		}
	}
	return best
}

// compare returns how many stories like the suspect's the reference withstands, or 0 if it
// fails one. Whether a known limit shows in one particular story is a matter of timing, so a
// violation that a limit explains is never held against the lock.
func (s *searcher) compare(ctx context.Context, n suspect, role Role) (runs int) {
	if s.subject.reference() == "" || n.limit != "" {
		return 0
	}
	same := Play(ctx, s.subject.onReference(n.story))
	if same.fails(n.invariant) {
		return 0
	}
	if same.Err == nil && !same.Missed {
		runs = 1
	}
	if len(n.story.Deviations) == 0 {
		return runs
	}
	last := n.story.Deviations[len(n.story.Deviations)-1]
	v := s.survey(ctx, surveyKey{n.workload, last.Class, role})
	if v.failed[n.invariant] {
		return 0
	}
	return runs + v.runs
}

// fails reports whether the run breaks an invariant without a known limit to explain it.
func (o Outcome) fails(invariant string) bool {
	return !o.Missed && o.Breaks(invariant) && o.Limit(invariant) == ""
}

// survey is how the reference fares under the deviations of one class and role. The same
// story alone would prove little, because the reference may send other commands.
type survey struct {
	runs   int
	failed map[string]bool // by invariant
}

type surveyKey struct {
	workload *Workload
	class    story.Class
	role     Role
}

const surveySize = 150

func (s *searcher) survey(ctx context.Context, key surveyKey) *survey {
	if v := s.surveys[key]; v != nil {
		return v
	}
	v := &survey{failed: map[string]bool{}}
	s.surveys[key] = v
	base := Play(ctx, s.subject.onReference(key.workload.Story))
	alike := slices.DeleteFunc(base.Candidates(key.class), func(c Candidate) bool { return c.Role != key.role })
	alike, _ = sample(alike, surveySize, rand.New(rand.NewPCG(s.Seed, 0)))
	for _, o := range PlayAll(ctx, s.workersFor(key.workload), batch{base: base.Story, candidates: alike}.stories()) {
		if o.Err == nil && !o.Missed {
			v.runs++
		}
		for _, invariant := range o.Broken() {
			v.failed[invariant] = v.failed[invariant] || o.fails(invariant)
		}
	}
	return v
}
