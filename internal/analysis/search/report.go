package search

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/ownlock"
	"github.com/lockstep-sim/lockstep/sim/story"
)

// Report is the result of a search.
type Report struct {
	Subject string
	// Reference is the kind that the subject was compared with, or empty if the subject
	// is a reference itself.
	Reference string
	// Findings holds the best story that breaks an invariant, if any, and then the
	// panics and stuck runs, one for each line.
	Findings []*Finding
	// Limits holds one story for each known limit that the search met. It is filled only
	// for a kind of lock without findings; in a scenario, a known limit is a finding.
	Limits []*Finding
	// Stories holds, with [Options.EachClass], one story for each class of fault that broke an
	// invariant, and one without a fault. Defects come first, and [Report.Best] leads.
	// Without that option, a library has one for each invariant that a grave defect breaks.
	Stories []*Finding
	// Slow holds, for a library, up to three stories with the verdict Slow. They do not change the result.
	Slow  []*Finding
	Tried Tried
	// Core is the number of stories that come first: each workload without a fault, and a
	// sample of each class of fault, which for a library has each distinct request once.
	// It depends on the options, but not on the machine.
	Core   int
	Ending EndReason
	// Unjudged holds the first few stories whose runs ended in an error.
	Unjudged []Outcome
	// Unrepeated holds the broken invariant of each story of a library that fresh replays did not confirm.
	Unrepeated []string

	library       *ownlock.Library // or nil
	faultsLeftOut bool
	inapplicable  []story.Class // of Options.Only, with no place in any workload
}

// Best returns the first finding, or else the first slow story or limit, or nil.
func (r *Report) Best() *Finding {
	return cmp.Or(slices.Concat(r.Findings, r.Slow, r.Limits)...)
}

// Result says in a word what a search has shown.
type Result string

// The results.
const (
	Defective    Result = "defect"  // or a panic, or a stuck run
	NothingFound Result = "nothing" // but known limits, in the whole core
	Inconclusive Result = "inconclusive"
)

// Result is [Inconclusive] if the search has found no defect but ended within its core, or has
// a failure that it could not explain or repeat.
func (r *Report) Result() Result {
	unexplained := slicex.Count(r.Findings, func(f *Finding) bool { return f.Verdict == Unexplained })
	limits := slicex.Count(r.Findings, func(f *Finding) bool { return f.Verdict == KnownLimit })
	switch {
	case len(r.Findings) > unexplained+limits:
		return Defective
	case r.Tried.Runs() < r.Core, unexplained > 0, len(r.Unrepeated) > 0:
		return Inconclusive
	}
	return NothingFound
}

// Search explores the subject's workloads, judges each failure against the reference lock, and
// shrinks the findings. If ctx ends, it returns what it has found so far. Errors are for wrong
// options, for subjects that cannot run, and for a library's driver that fails.
func Search(ctx context.Context, subject Subject, opts Options) (*Report, error) {
	defer collectRarely()()
	began := time.Now()
	opts, err := opts.resolved()
	if err != nil {
		return nil, err
	}
	if err := subject.checkLimits(); err != nil {
		return nil, err
	}
	workloads, err := subject.Workloads(ctx)
	if err != nil {
		return nil, err
	}
	j := newReferenceJudge(subject, workloads, opts)
	s, err := New(Plan{Workloads: workloads, Judge: j.accept}, opts)
	if err != nil {
		return nil, err
	}
	r := reporter{referenceJudge: j, report: &Report{
		Subject: subject.name(), Reference: subject.reference(),
		library: libraryOf(subject.Settings), faultsLeftOut: subject.hasFaults(), inapplicable: inapplicable(opts.Only, workloads),
	}}
	for r.report.Ending == "" {
		s.spent = time.Since(began)
		n, ending := s.Next(ctx)
		if n != nil {
			err = r.admit(ctx, s, n)
		} else if ending != EndOfRound {
			r.report.Ending = ending
		}
		if err := cmp.Or(err, s.failure); err != nil {
			return nil, err
		}
	}
	r.report.Tried, r.report.Core, r.report.Unjudged = s.tried, s.core, s.unjudged
	r.report.Slow = slowFindings(ctx, s.slow)
	if err := r.conclude(ctx, max(opts.Budget-time.Since(began), 0)+afterBudget); err != nil {
		return nil, err
	}
	return r.report, nil
}

// inapplicable returns the classes that have no place in any workload.
func inapplicable(classes []story.Class, workloads []*Workload) []story.Class {
	return slices.DeleteFunc(slices.Clone(classes), func(c story.Class) bool {
		return slices.ContainsFunc(workloads, func(w *Workload) bool { return slices.Contains(w.Classes, c) && len(w.Candidates(c)) > 0 })
	})
}

// reporter turns suspects into the findings, limits and stories of a report.
type reporter struct {
	*referenceJudge
	report   *Report
	suspects []*Suspect
}

// How long shrinking goes on after the search was interrupted, and after its budget.
const afterInterrupt, afterBudget = time.Second, 3 * time.Second

// conclude fills the report. With a Budget, all but the first finding share the time that is left.
func (r *reporter) conclude(ctx context.Context, left time.Duration) (err error) {
	if ctx.Err() != nil && !r.subject.isLibrary() { // whose drivers end with ctx
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(context.WithoutCancel(ctx), afterInterrupt)
		defer cancel()
	}
	spare, cancel := r.opts.within(ctx, left)
	defer cancel()
	ranked := slices.DeleteFunc(slices.Clone(r.suspects), func(n *Suspect) bool { return n.Err != nil })
	slices.SortStableFunc(ranked, func(a, b *Suspect) int { return r.rank(a) - r.rank(b) })
	mishaps := len(r.suspects) > len(ranked)
	if r.subject.isLibrary() {
		if ranked, err = r.confirmed(ctx, spare, ranked); err != nil {
			return err
		}
	}
	best := slices.IndexFunc(ranked, r.accuses)
	switch {
	case best >= 0:
		ranked = slices.Concat(ranked[best:best+1], ranked[:best], ranked[best+1:])
		r.report.Findings, err = r.findings(ctx, ranked[:1], sameLimit)
	case !mishaps:
		r.report.Limits, err = r.findings(spare, ranked, sameLimit)
	}
	if r.opts.DefectsOnly {
		ranked = slices.DeleteFunc(ranked, func(n *Suspect) bool { return n.verdict != Defect })
	}
	if err == nil && r.opts.EachClass {
		r.report.Stories, err = r.findings(spare, ranked, sameClass)
	} else if err == nil && r.subject.isLibrary() {
		r.report.Stories = slicex.Map(slicex.Filter(ranked, (*Suspect).grave), func(n *Suspect) *Finding { return n.finding })
	}
	if err != nil {
		return err
	}
	return r.addMishaps(ctx)
}

// accuses reports whether a suspect counts as a finding.
func (r *reporter) accuses(n *Suspect) bool { return n.verdict != KnownLimit || r.subject.isScenario() }

// findings returns a finding for each suspect that does not repeat an earlier finding.
func (r *reporter) findings(ctx context.Context, suspects []*Suspect, repeats func(*Suspect, *Finding) bool) (out []*Finding, err error) {
	for _, n := range suspects {
		if slices.ContainsFunc(out, func(f *Finding) bool { return repeats(n, f) }) {
			continue
		}
		if n.finding == nil {
			if n.finding, err = r.explain(ctx, n); err != nil {
				return nil, err
			}
		}
		out = append(out, n.finding)
	}
	return out, nil
}

func sameLimit(n *Suspect, f *Finding) bool { return n.limit == f.Limit }

// sameClass reports whether a suspect shares a class of fault with a finding. Almost any two
// faults can add up to an outage or a lost lease, so one story of each is enough.
func sameClass(n *Suspect, f *Finding) bool {
	if n.combined() && sameLimit(n, f) && (n.limit == Outage || n.limit == LostLease) {
		return true
	}
	classes := classesOf(f.Story)
	if n.faultless() {
		return len(classes) == 0
	}
	return slices.ContainsFunc(n.Story.Deviations, func(d story.Deviation) bool { return slices.Contains(classes, d.Class) })
}

// explain shrinks a violation's story and replays it. The replay ignores the end of ctx.
func (r *reporter) explain(ctx context.Context, n *Suspect) (*Finding, error) {
	st := r.shrink(ctx, n, func(o Outcome) bool {
		return o.Breaks(n.Invariant) && o.Limit(n.Invariant) == n.limit && o.untold(n.Invariant) == n.untold &&
			(n.verdict != Defect || !n.untold.IsZero() || r.referencePasses(ctx, n, o.Story))
	})
	ctx = context.WithoutCancel(ctx)
	f, err := Explain(ctx, st, n.Invariant)
	if err != nil {
		return nil, err
	}
	f.Verdict, f.ReferenceRuns, f.setting = n.verdict, n.referenceRuns, n.workload.setting
	if f.Declared = r.subject.declares(f.Limit); f.Verdict == Defect {
		f.Limit, f.Avoidable = "", f.Limit
	}
	if f.untold = n.untold; !f.untold.IsZero() {
		f.ownHarm = Details{Actor: firstBeliever(f.Trace, st.Base.Scenario.Lock(), f.Violation)}.Fill(f.untold)
	}
	if f.Verdict == Defect && !n.faultless() {
		f.usual = Play(ctx, story.Story{Base: st.Base}).Trace
	}
	if f.Neighbour == nil && f.Verdict == Defect && !r.subject.isLibrary() { // whose requests are all unlike the reference's
		if ref := Play(ctx, r.onReference(n, st)); !ref.Missed && !ref.Breaks(n.Invariant) {
			f.Neighbour = ref.Trace
		}
	}
	return f, nil
}

// addMishaps adds a finding for each panic and stuck run.
func (r *reporter) addMishaps(ctx context.Context) error {
	for _, n := range r.suspects {
		if n.Err == nil {
			continue
		}
		st := r.shrink(ctx, n, func(o Outcome) bool {
			verdict, line := mishap(o.Err)
			return verdict == n.verdict && line == n.line
		})
		file, err := draft(st)
		if err != nil {
			return err
		}
		f := &Finding{Verdict: n.verdict, Story: st, File: file, Threshold: -1, Err: n.Err, Line: n.line, setting: n.workload.setting}
		if !r.anyStuck() {
			f.Err = cmp.Or(Play(context.WithoutCancel(ctx), st).Err, n.Err)
		}
		r.report.Findings = append(r.report.Findings, f)
	}
	return nil
}

func (r *reporter) anyStuck() bool { return slices.ContainsFunc(r.suspects, (*Suspect).stuck) }

// shrink returns the smallest story that fails in the same way. It gives up after a stuck run,
// because each one costs seconds and a goroutine that never ends.
func (r *reporter) shrink(ctx context.Context, n *Suspect, same func(Outcome) bool) story.Story {
	if r.anyStuck() {
		return n.Story
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	s := Shrinker{Best: n.Outcome, Run: Play, Fails: func(o Outcome) bool {
		if o.stuck() {
			r.suspects = append(r.suspects, mishapSuspect(n.workload, o))
			cancel()
		}
		return !o.Missed && same(o)
	}}
	s.DropDeviations(ctx)
	s.dropUnused(ctx)
	s.Shorten(ctx)
	return s.Best.Story
}
