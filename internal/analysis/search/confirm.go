package search

import (
	"context"
	"errors"
	"slices"
)

// maxUnrepeated is the number of stories that do not repeat after which a search gives up.
const maxUnrepeated = 3

// confirm reports whether a suspect may be shown. That of a library has to repeat, and is
// explained on the way; if it does not repeat, the report says so.
func (r *reporter) confirm(ctx context.Context, n *Suspect) (bool, error) {
	if !r.subject.isLibrary() || n.Err != nil || n.finding != nil {
		return true, nil
	}
	f, err := r.explain(ctx, n)
	accuses := r.accuses(n)
	if err == nil && accuses {
		err = replayAfresh(ctx, f.Story, n.Invariant, n.limit)
		f.Replays = freshReplays
	}
	switch {
	case ctx.Err() != nil && (accuses || err != nil): // a known limit may be shown half shrunk
		return false, nil
	case errors.Is(err, ErrNotRepeatable):
		if accuses {
			r.report.Unrepeated = append(r.report.Unrepeated, n.Invariant)
		}
		return false, nil
	case err != nil:
		return false, err
	}
	n.finding = f
	return true, nil
}

// admit adds a suspect that the searcher has returned. A grave one shortens the search, so it is
// confirmed at once, and the search goes on if it does not repeat.
func (r *reporter) admit(ctx context.Context, s *Searcher, n *Suspect) error {
	if n.grave() {
		confirmed, err := r.confirm(ctx, n)
		if !confirmed {
			if len(r.report.Unrepeated) >= maxUnrepeated {
				s.done = s.done || s.settled
			} else {
				s.retract(n, slices.ContainsFunc(r.suspects, (*Suspect).grave))
				delete(r.seen, r.key(n, n.Invariant))
			}
			return err
		}
	}
	r.suspects = append(r.suspects, n)
	return nil
}

// confirmed returns those of a library's ranked suspects that the report will show, and that
// repeat. Only the first finding may go on after the end of spare.
func (r *reporter) confirmed(ctx, spare context.Context, ranked []*Suspect) (kept []*Suspect, err error) {
	for _, n := range ranked {
		within := spare
		if len(kept) == 0 && r.accuses(n) {
			within = ctx
		}
		if n.finding == nil && (within.Err() != nil || !r.wouldShow(n, kept)) {
			continue
		}
		if ok, err := r.confirm(within, n); err != nil {
			return nil, err
		} else if ok {
			kept = append(kept, n)
		}
	}
	return kept, nil
}

// wouldShow reports whether a suspect adds to those before it.
func (r *reporter) wouldShow(n *Suspect, before []*Suspect) bool {
	repeats := func(same func(*Suspect, *Finding) bool) bool {
		return slices.ContainsFunc(before, func(b *Suspect) bool { return same(n, b.finding) })
	}
	switch {
	case !r.accuses(n):
		return !r.opts.DefectsOnly && !repeats(sameLimit) && (len(before) == 0 || before[0].verdict == KnownLimit)
	case len(before) == 0:
		return true
	}
	return r.opts.EachClass && !repeats(sameClass)
}
