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
	// Slow means that nothing breaks, but a library's lock is of no use to anybody for half a TTL or more.
	Slow Verdict = "slow"
	// Unexplained means that no known limit applies, and the reference does no better. The
	// cause may be the lock, or the scenario's steps and checks.
	Unexplained Verdict = "unexplained"
	// Panic and Stuck mean that the lock's code did not get through the run.
	Panic Verdict = "panic"
	Stuck Verdict = "stuck"
)

// Suspect is a story that failed, before it is shrunk.
type Suspect struct {
	Outcome
	// Invariant is the broken one. It is empty if the lock panicked or got stuck.
	Invariant string

	workload      *Workload
	role          Role // of the client that the last deviation strikes
	verdict       Verdict
	limit         Limit // the known limit that fits, if any; a Defect has one if the reference avoids it
	referenceRuns int   // similar stories that the reference has passed
	untold        untold
	line          string // of the panic or the stuck run
	finding       *Finding
}

// mishapSuspect returns the suspect for a panic or a stuck run, and nil for any other outcome.
func mishapSuspect(w *Workload, o Outcome) *Suspect {
	verdict, line := mishap(o.Err)
	if verdict == "" {
		return nil
	}
	return &Suspect{Outcome: Outcome{Story: o.finite(), Err: o.Err}, workload: w, verdict: verdict, line: line}
}

func (n *Suspect) faultless() bool { return len(n.Story.Deviations) == 0 }
func (n *Suspect) combined() bool  { return len(n.Story.Deviations) > 1 }

// class returns the class of the last deviation, or "" without one.
func (n *Suspect) class() story.Class {
	if n.faultless() {
		return ""
	}
	return n.Story.Deviations[len(n.Story.Deviations)-1].Class
}

// grave reports whether the suspect is a defect that does harm, rather than one that costs
// time or work, or only comes with a known limit.
func (n *Suspect) grave() bool {
	return n.verdict == Defect && n.workload.Name != crowd && n.workload.Name != renewals && n.untold != toldLate
}

// referenceJudge gives verdicts by comparing the subject with its reference lock. An
// interrupted comparison stays in its caches, so its search must not continue after that.
type referenceJudge struct {
	subject    Subject
	opts       Options
	fixedLease bool // the subject never renews
	surveys    map[surveyKey]*survey
	shared     map[limitKey]bool // the known limits that the reference has too
	seen       map[string]bool   // one suspect stands for all with the same key
}

func newReferenceJudge(subject Subject, workloads []*Workload, opts Options) *referenceJudge {
	renews := slices.ContainsFunc(workloads, func(w *Workload) bool { return w.Name == renewals })
	return &referenceJudge{
		subject: subject, opts: opts, fixedLease: !subject.isScenario() && !renews,
		surveys: map[surveyKey]*survey{}, shared: map[limitKey]bool{}, seen: map[string]bool{},
	}
}

// accept implements [Plan.Judge].
func (j *referenceJudge) accept(ctx context.Context, n *Suspect) bool {
	if n.Err == nil {
		if j.setVerdict(ctx, n); ctx.Err() != nil { // the comparison is incomplete
			return false
		}
	}
	if n.verdict == Unexplained && j.subject.isLibrary() && !j.subject.isScenario() {
		return false // the reference does no better, in a workload that the library's author did not choose
	}
	key, broken := j.key(n, n.Invariant), n.Broken()
	follows := func(earlier string) bool { return j.seen[j.key(n, earlier)] && n.Limit(earlier) == "" }
	isNew := !j.seen[key] && !slices.ContainsFunc(broken[:max(0, slices.Index(broken, n.Invariant))], follows)
	j.seen[key], n.Trace = j.seen[key] || isNew, nil // a trace can be large, and a finding replays its story
	return isNew
}

// key is equal for suspects of which one can stand for all. It takes long to confirm a library's
// defect, so one for each invariant is enough, unless each class is asked for.
func (j *referenceJudge) key(n *Suspect, invariant string) string {
	if n.grave() && j.subject.isLibrary() && !j.opts.EachClass {
		return invariant
	}
	if n.Err != nil {
		return fmt.Sprintf("%s %s", n.verdict, n.line)
	}
	return fmt.Sprintf("%s %s %d %s", n.verdict, n.limit, j.rank(n), classesOf(n.Story))
}

func (j *referenceJudge) setVerdict(ctx context.Context, n *Suspect) {
	switch n.limit, n.untold = n.Limit(n.Invariant), n.Outcome.untold(n.Invariant); {
	case j.subject.reference() == "":
	case n.limit == "":
		n.referenceRuns = j.compare(ctx, n)
	case j.subject.isLibrary():
		n.referenceRuns = j.compareLibrary(ctx, n)
	default:
		n.referenceRuns = j.compareLimit(ctx, n)
	}
	switch {
	case n.referenceRuns > 0:
		n.verdict = Defect
	case n.limit != "":
		n.verdict = KnownLimit
	default:
		n.verdict = Unexplained
	}
}

// rank orders suspects by how much they say; lower is better. Defects come first, those that no limit
// would explain before the others. Among the rest, single faults come before combinations.
func (j *referenceJudge) rank(n *Suspect) int {
	asked := !n.faultless() || len(j.opts.Only) == 0 // with Only, the chosen classes come first
	first := []bool{
		n.grave() && asked && n.limit == "",
		n.grave() && asked,
		n.grave(),
		n.verdict == Defect && asked,
		n.verdict == Defect,
		n.faultless() && asked && (n.verdict == Unexplained || j.subject.reference() == ""),
		n.verdict == Unexplained && asked && !n.combined() && aboutSafety(n.Invariant),
	}
	if i := slices.Index(first, true); i >= 0 {
		return i
	}
	harm := slices.Index(limitsByHarm, cmp.Or(n.limit, Outage))
	if n.verdict == Unexplained && aboutSafety(n.Invariant) {
		harm = -1
	}
	if n.combined() || !asked {
		harm += len(limitsByHarm) + 1
	}
	return len(first) + harm
}
