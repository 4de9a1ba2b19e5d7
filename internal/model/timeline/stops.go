package timeline

import (
	"slices"
	"sort"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// MarksAt returns the marks of the latest marked step up to step.
func (t *Timeline) MarksAt(step int) []trace.Mark {
	marks := t.Trace.Marks()
	end := sort.Search(len(marks), func(i int) bool { return marks[i].Step > step })
	begin := end
	for begin > 0 && marks[begin-1].Step == marks[end-1].Step {
		begin--
	}
	return marks[begin:end]
}

// Marked reports whether a mark falls on the step.
func (t *Timeline) Marked(step int) bool {
	marks := t.MarksAt(step)
	return len(marks) > 0 && marks[len(marks)-1].Step == step
}

// NextStop returns the first stop after step if direction is positive, and otherwise the
// last one before it. It returns -1 if there is none.
func (t *Timeline) NextStop(step, direction int) int {
	if direction > 0 {
		if i := sort.SearchInts(t.Stops, step+1); i < len(t.Stops) {
			return t.Stops[i]
		}
		return -1
	}
	if i := sort.SearchInts(t.Stops, step); i > 0 {
		return t.Stops[i-1]
	}
	return -1
}

// StopsWithUntold returns the stops, and also the first few faults and grants from a step
// on. Without those, a reader would leap over a stretch that no author has marked.
func (t *Timeline) StopsWithUntold(from int) []int {
	const most = 4 // of each
	stops, faults, grants := slices.Clone(t.Stops), 0, 0
	for step := from; step <= t.Len(); step++ {
		switch e := t.Trace.Event(step); {
		case e.Kind == trace.KindFault && faults < most:
			stops, faults = append(stops, step), faults+1
		case grants < most && t.beginsToHold(e):
			stops, grants = append(stops, step), grants+1
		}
	}
	slices.Sort(stops)
	return slices.Compact(stops)
}

// beginsToHold reports whether e is a grant rather than a renewal.
func (t *Timeline) beginsToHold(e *trace.Event) bool {
	actor, known := t.Actor(e.Actor)
	if !known || !Granted(e, e.Actor) {
		return false
	}
	before := t.State(e.Step-1, actor).Claim
	return before == ClaimNone || before == ClaimWorks
}

// addStops makes a stop of every mark and violation, and of the first parting of belief
// and truth between two of those. A crowd may have hundreds of partings. A run without
// marks is untold from its first step.
func (t *Timeline) addStops() {
	told := map[int]bool{}
	for _, m := range t.Trace.Marks() {
		told[m.Step] = true
	}
	for _, v := range t.Trace.Violations() {
		told[v.Step] = true
	}
	parted := false // since the last mark or violation
	for step := range t.Len() + 1 {
		parts := step > 0 && t.PartedAt(step) == step
		if told[step] || parts && !parted {
			t.Stops = append(t.Stops, step)
			parted = !told[step]
		}
	}
	if len(t.Trace.Marks()) == 0 {
		t.Stops = t.StopsWithUntold(1)
	}
}
