package search

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/lockstep-sim/lockstep/sim/story"
)

// Verdict says what a finding means.
type Verdict string

// The verdicts.
const (
	// Defect means that the reference lock withstands the same.
	Defect Verdict = "defect"
	// KnownLimit means that a correct lock breaks in this way too, or that the lock
	// declares the [Limit].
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
	limit     Limit // that would explain it; for a Defect, the reference does not have this limit
	withstood int   // similar stories that the reference has withstood
	err       error
	line      string
	finding   *Finding // once it is polished
}

func (n suspect) faultless() bool { return len(n.story.Deviations) == 0 }
func (n suspect) combined() bool  { return len(n.story.Deviations) > 1 }

// class returns the class of the last deviation, or "" without one.
func (n suspect) class() story.Class {
	if n.faultless() {
		return ""
	}
	return n.story.Deviations[len(n.story.Deviations)-1].Class
}

// grave reports whether the suspect is a defect that does harm, rather than one that costs
// time or work.
func (n suspect) grave() bool {
	return n.verdict == Defect && n.workload.Name != crowd && n.workload.Name != renewals
}

// note keeps a suspect unless there is one of its sort.
func (s *searcher) note(n suspect) {
	sort := fmt.Sprintf("%s %s %s", n.verdict, n.limit, n.line)
	if n.err == nil {
		sort += fmt.Sprint(s.rank(n), classesOf(n.story))
	}
	if !s.sorts[sort] {
		s.sorts[sort], s.suspects = true, append(s.suspects, n)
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
	for _, invariant := range o.Broken() {
		n := suspect{workload: w, story: o.Story, verdict: Unexplained, invariant: invariant}
		if s.settled || o.Missed || !n.faultless() && w.Breaks(invariant) {
			continue
		}
		switch n.limit = o.Limit(invariant); {
		case s.subject.reference() == "":
		case n.limit == "":
			n.withstood = s.compare(ctx, n, role)
		default:
			n.withstood = s.challenge(ctx, n, o.violation(invariant).At)
		}
		if n.withstood > 0 {
			n.verdict = Defect
		} else if n.limit != "" {
			n.verdict = KnownLimit
		}
		if ctx.Err() != nil { // the comparison is incomplete
			return
		}
		s.note(n)
		s.settled = n.grave() && (!s.EachClass || n.combined())
	}
}

// rank orders suspects by how much they say; lower is better. Defects come first, those that no limit
// would explain before the others. Among the rest, single faults come before combinations.
func (s *searcher) rank(n suspect) int {
	asked := !n.faultless() || len(s.Only) == 0 // with Only, the chosen classes come first
	first := []bool{
		n.grave() && asked && n.limit == "",
		n.grave() && asked,
		n.grave(),
		n.verdict == Defect && asked,
		n.verdict == Defect,
		n.faultless() && asked && (n.verdict == Unexplained || s.subject.reference() == ""),
		n.verdict == Unexplained && asked && !n.combined() && aboutSafety(n.invariant),
	}
	if i := slices.Index(first, true); i >= 0 {
		return i
	}
	harm := slices.Index(limitsByHarm, cmp.Or(n.limit, Outage))
	if n.verdict == Unexplained && aboutSafety(n.invariant) {
		harm = -1
	}
	if n.combined() || !asked {
		harm += len(limitsByHarm) + 1
	}
	return len(first) + harm
}

// ranked returns the suspects that broke an invariant, the best first.
func (s *searcher) ranked() []*suspect {
	var out []*suspect
	for _, n := range s.suspects {
		if n.err == nil {
			out = append(out, &n)
		}
	}
	slices.SortStableFunc(out, func(a, b *suspect) int { return s.rank(*a) - s.rank(*b) })
	return out
}
