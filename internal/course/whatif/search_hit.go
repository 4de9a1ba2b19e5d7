package whatif

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/internal/analysis/search"
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/story"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// hit is a run that breaks a rule.
type hit struct {
	search.Outcome
	violation trace.StepViolation
	// neighbour, unless nil, keeps the rule with a last fault that is 1 ms shorter.
	neighbour *trace.Trace
}

// way lists the broken rule and the classes of the faults. It is the same for hits that
// differ only in who is struck, and when.
type way []string

func (h *hit) way() way {
	w := way{h.violation.Invariant}
	for _, d := range h.Story.Deviations {
		w = append(w, string(d.Class))
	}
	return w
}

// includes reports whether w is a known way, perhaps with further faults.
func (w way) includes(known way) bool {
	return !slices.ContainsFunc(known, func(part string) bool { return !slices.Contains(w, part) })
}

// judge returns the first violation that counts, or nil. An empty invariant means any.
func (s *Search) judge(o search.Outcome, invariant string) *hit {
	if o.Trace == nil {
		return nil
	}
	for _, v := range newViolations(s.base.Trace, o.Trace) {
		switch {
		case invariant != "" && v.Invariant != invariant:
		case !aboutData(v.Invariant) && keepsData(s.base.Trace):
		case o.Limit(v.Invariant) == search.Outage:
			s.outages = true
		default:
			return &hit{Outcome: o, violation: v}
		}
	}
	return nil
}

// essential removes the faults that a hit does not need.
func (s *Search) essential(ctx context.Context, h *hit) *hit {
	for i := len(h.Story.Deviations) - 1; i >= 0 && len(h.Story.Deviations) > 1; i-- {
		fewer := slices.Delete(slices.Clone(h.Story.Deviations), i, i+1)
		h = cmp.Or(s.judge(s.play(ctx, fewer), h.violation.Invariant), h)
	}
	return h
}

// shorten makes each fault end as early and begin as late as it can. If ctx ends, it returns
// the shortest hit so far.
func (s *Search) shorten(ctx context.Context, h *hit, report func(note i18n.Text)) *hit {
	replay := func(i int, at, length time.Duration) search.Outcome {
		faults := slices.Clone(h.Story.Deviations)
		faults[i].At, faults[i].Length = at, length
		return s.play(ctx, faults)
	}
	try := func(i int, at, length time.Duration) bool {
		report(i18n.Sprintf("%v. Trying %v …", "%v。正在尝试 %v……", s.title(h), length))
		shorter := s.judge(replay(i, at, length), h.violation.Invariant)
		h = cmp.Or(shorter, h)
		return shorter != nil
	}
	for i, d := range h.Story.Deviations {
		if !search.HasThreshold(d.Class) {
			continue
		}
		end := d.At + bisect(0, d.Length, func(length time.Duration) bool { return try(i, d.At, length) })
		if d.Class == story.Partition || d.Class == story.Pause && d.Command == "" {
			bisect(0, end-d.At, func(length time.Duration) bool { return try(i, end-length, length) })
		}
	}
	last := len(h.Story.Deviations) - 1
	if d := h.Story.Deviations[last]; search.HasThreshold(d.Class) && d.Length > time.Millisecond {
		if near := replay(last, d.At, d.Length-time.Millisecond); !near.Breaks(h.violation.Invariant) {
			h.neighbour = near.Trace
		}
	}
	return h
}
