// Package search looks for a short story that breaks a lock, and tells it. It knows what
// each kind of lock offers and which reference it imitates, but nothing of its defects.
//
// [Search] is the whole procedure. Its parts also work alone: [Subject.Workloads],
// [Workload.Candidates], [Play], [Outcome.Limit], [Bisect] and [Explain].
package search

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/sim/story"
)

// Defaults and ranges of [Options].
const (
	DefaultBudget = 20 * time.Second
	DefaultFaults = 2
	MaxFaults     = 5
	maxWorkers    = 16 // each holds one run in memory
)

// Options bound a search. The report is the same for any number of workers, unless Budget
// or the context stops the search.
type Options struct {
	// Runs is the most stories to try; 0 means no limit. Runs that compare, shrink and
	// replay a finding are extra.
	Runs int
	// Budget is the real time for trying stories. 0 means no limit if Runs is set, and
	// DefaultBudget otherwise.
	Budget time.Duration
	// Seed chooses the samples and combinations. The runs themselves do not use it.
	Seed uint64
	// Faults is the most deviations in a story, up to MaxFaults; 0 means DefaultFaults.
	Faults int
	// Only, unless empty, lists the classes of [AllClasses] to try, and Skip those to leave
	// out. The workloads always run once without a deviation.
	Only, Skip []story.Class
	// EachClass makes the search go on after a defect, until it has tried the single
	// deviations of the other classes, and fills [Report.Stories].
	EachClass bool
	// Shard, from 1 to Shards, selects a part of the search. Two zeros mean all of it.
	Shard, Shards int
	// Workers is the number of concurrent runs; 0 means one for each processor, up to 16.
	Workers int
	// Progress, unless nil, is called after each story, on the caller's goroutine.
	Progress func(Tried)
}

func (o Options) resolved() (Options, error) {
	if o.Shard == 0 && o.Shards == 0 {
		o.Shard, o.Shards = 1, 1
	}
	switch {
	case o.Runs < 0 || o.Budget < 0 || o.Workers < 0:
		return o, errors.New("runs, budget and workers must not be negative")
	case o.Faults < 0 || o.Faults > MaxFaults:
		return o, fmt.Errorf("a story has 1 to %d faults, not %d", MaxFaults, o.Faults)
	case o.Shard < 1 || o.Shard > o.Shards:
		return o, fmt.Errorf("there is no shard %d of %d", o.Shard, o.Shards)
	case !slices.ContainsFunc(AllClasses, o.wants):
		return o, errors.New("no class of fault is left to try")
	case o.Runs == 0 && o.Budget == 0:
		o.Budget = DefaultBudget
	}
	o.Faults = cmp.Or(o.Faults, DefaultFaults)
	o.Workers = cmp.Or(o.Workers, min(runtime.GOMAXPROCS(0), maxWorkers))
	return o, nil
}

func (o Options) wants(c story.Class) bool {
	return (len(o.Only) == 0 || slices.Contains(o.Only, c)) && !slices.Contains(o.Skip, c)
}

// Tried counts the stories of a search.
type Tried struct {
	Workloads int `json:"workloads"` // stories without a deviation
	Singles   int `json:"singles"`   // with one
	// AllSingles is the number of single deviations that the search, or its shard, could try.
	AllSingles   int `json:"all_singles"`
	Combinations int `json:"combinations"` // with several
	// Unjudged counts those of the stories above that ended in an error, such as a limit
	// of the simulator.
	Unjudged int `json:"unjudged"`
}

// Runs returns the number of stories, which [Options.Runs] bounds.
func (t Tried) Runs() int { return t.Workloads + t.Singles + t.Combinations }

// Ending says why a search ended.
type Ending string

// The endings.
const (
	Found       Ending = "found"
	Exhausted   Ending = "exhausted" // no story was left to try
	OutOfRuns   Ending = "runs"
	OutOfTime   Ending = "budget"
	Interrupted Ending = "interrupted"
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
	Stories []*Finding
	Tried   Tried
	Ending  Ending
	// Unjudged holds the first few stories whose runs ended in an error.
	Unjudged []Outcome

	faultsLeftOut bool
	inapplicable  []story.Class // of Options.Only, with no place in any workload
}

// Best returns the first finding, or else the first limit, or nil.
func (r *Report) Best() *Finding {
	for _, list := range [][]*Finding{r.Findings, r.Limits} {
		if len(list) > 0 {
			return list[0]
		}
	}
	return nil
}

// Search looks for a story that breaks the subject. If ctx ends, it returns what it has
// found so far. Errors are for wrong options and for subjects that cannot run.
func Search(ctx context.Context, subject Subject, opts Options) (*Report, error) {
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
	s := &searcher{
		Options: opts, subject: subject, workloads: workloads,
		surveys: map[surveyKey]*survey{}, shared: map[limitKey]bool{}, sorts: map[string]bool{},
	}
	report := &Report{Subject: subject.name(), Reference: subject.reference(), Ending: s.explore(ctx)}
	report.Tried, report.Unjudged, report.faultsLeftOut = s.tried, s.unjudged, subject.hasFaults()
	for _, class := range opts.Only {
		if !slices.ContainsFunc(workloads, func(w *Workload) bool { return slices.Contains(w.Classes, class) && len(w.Candidates(class)) > 0 }) {
			report.inapplicable = append(report.inapplicable, class)
		}
	}
	if err := s.conclude(ctx, report); err != nil {
		return nil, err
	}
	return report, nil
}
