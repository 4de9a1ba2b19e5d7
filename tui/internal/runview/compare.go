package runview

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// The sides of a comparison.
const (
	theirs = iota
	ours
)

// comparison is two variants at the same instant.
type comparison struct {
	sides     [2]*stepView
	firstDiff [2]int // each run's first step that the other does not have
}

// difference caches where a run first differs from another.
type difference struct {
	other *timeline.Timeline
	steps [2]int
}

func (s *stepView) compare() comparison {
	o := s.Beside
	if s.Run.difference.other != o.Run.Timeline {
		a, b, differ := timeline.FirstDifference(o.Run.Timeline, s.timeline)
		if !differ {
			a, b = o.Run.Timeline.Len()+1, s.timeline.Len()+1
		}
		s.Run.difference = difference{o.Run.Timeline, [2]int{a, b}}
	}
	v := s.View
	v.Variant, v.Run, v.Own, v.HideVerdict, v.Hits = o.Variant, o.Run, o.Own, o.HideVerdict, nil
	if v.Cursor = o.Run.Timeline.SameInstant(s.timeline, s.step); s.atEnd { // the summary compares the ends
		v.Cursor = o.Run.Timeline.Len()
	}
	return comparison{[2]*stepView{newStepView(v), s}, s.Run.difference.steps}
}

// pair is a row of a comparison. A side with nothing at that time has no forms.
type pair struct {
	at    int64
	rows  [2]row
	forms [2][]string
}

func (p *pair) same() bool { return sameText(p.forms[theirs], p.forms[ours]) }

func sameText(a, b []string) bool { return slices.Equal(a[:min(1, len(a))], b[:min(1, len(b))]) }

// since returns up to n rows of one side after the first difference, latest first.
func (c comparison) since(side, n int) (out []pair) {
	s := c.sides[side]
	for _, r := range s.collect(s.step, -1, n) {
		stale := !s.Run.steps[r.first].lasting && !s.timeline.InFlight(r.step, s.step) && s.world.At < c.sides[ours].world.At
		if r.step >= c.firstDiff[side] && !stale {
			p := pair{at: s.timeline.At(r.step)}
			p.rows[side], p.forms[side] = r, s.brief(r)
			out = append(out, p)
		}
	}
	return out
}

// pairs returns the last n rows after the first difference. Equal steps of one instant share a row.
func (c comparison) pairs(n int) (out []pair) {
	a, b := c.since(theirs, n), c.since(ours, n)
	twins := func(x, y pair) bool { return x.at == y.at && sameText(x.forms[theirs], y.forms[ours]) }
	for len(out) < n && len(a)+len(b) > 0 {
		takeA := len(b) == 0 || len(a) > 0 && a[0].at >= b[0].at
		takeB := len(a) == 0 || len(b) > 0 && b[0].at >= a[0].at
		if takeA && takeB && !twins(a[0], b[0]) { // a step waits for its twin
			takeA = !slices.ContainsFunc(b, func(y pair) bool { return twins(a[0], y) })
			takeB = !takeA || !slices.ContainsFunc(a, func(x pair) bool { return twins(x, b[0]) })
		}
		var p pair
		if takeA {
			p, a = a[0], a[1:]
		}
		if takeB {
			p.at, p.rows[ours], p.forms[ours], b = b[0].at, b[0].rows[ours], b[0].forms[ours], b[1:]
		}
		out = append(out, p)
	}
	slices.Reverse(out)
	return out
}

// conclusion says which rules each side has broken so far, the differences first.
func (c comparison) conclusion(width int) []cells.Line {
	s := c.sides[ours]
	var only, both []cells.Line
	for side, one := range c.sides {
		others := c.sides[1-side].brokenRules()
		for _, rule := range one.brokenRules() {
			if !slices.Contains(others, rule) {
				text := s.Sign.Broken + " " + s.trf(brokenOnlyIn, one.Variant, s.invariant(rule))
				only = append(only, cells.Hang(cells.Line{{Text: text, Look: looks.Bad}}, width, 2)...)
			} else if side == ours {
				text := s.Sign.Broken + " " + s.trf(brokenInBoth, s.invariant(rule))
				both = append(both, cells.Hang(cells.Line{{Text: text}}, width, 2)...)
			}
		}
	}
	text := noneBroken
	switch {
	case len(only)+len(both) > 0:
		return append(only, both...)
	case s.step < c.firstDiff[ours] && c.sides[theirs].step < c.firstDiff[theirs]:
		text = sameSoFar
	}
	return cells.Wrap(cells.Line{{Text: s.tr(text)}}, width)
}

// counterparts returns the other run's actors for a column: those of the same names or, in
// the place of a store that it lacks, its own.
func (c comparison) counterparts(col column) (actors []int, renamed bool) {
	s, other := c.sides[ours], c.sides[theirs]
	for _, name := range s.Run.names(col.actors) {
		if a, known := other.timeline.Actor(name); known {
			actors = append(actors, a)
		}
	}
	if actors == nil && s.Run.role(col.actors[0]) == trace.RoleStore {
		for _, o := range other.columns() {
			if other.Run.role(o.actors[0]) == trace.RoleStore {
				return o.actors, true
			}
		}
	}
	slices.Sort(actors)
	return actors, false
}
