package trace

import (
	"cmp"
	"slices"
	"sync"

	"github.com/lockstep-sim/lockstep/base/slicex"
)

// The number of steps between two stored worlds grows with the size of the world. So rebuilding a step
// costs about as much as copying its world, and the stored worlds weigh less than the events.
const (
	minInterval    = 64
	entriesPerStep = 3
)

// Trace is a finished run. It is immutable and safe for concurrent use.
type Trace struct {
	header Header
	events []*Event
	marks  []Mark
	// checkpoints holds the worlds after some steps, in order. At computes them on first
	// use, because a search never looks into most of its runs.
	checkpoints []checkpoint
	replayed    sync.Once
}

// checkpoint is the world after a step.
type checkpoint struct {
	step  int
	world World
}

// Header says what was run.
type Header struct {
	Scenario string  `json:"scenario"`
	Variant  string  `json:"variant"`
	Seed     uint64  `json:"seed"`
	Lock     string  `json:"lock"` // the key of the lock that the scenario is about
	Actors   []Actor `json:"actors"`
	// Checks names the invariants that the run was judged by.
	Checks []string `json:"checks"`
	End    int64    `json:"end_ns"` // virtual time at which the run ended
	// Family is that of the store that keeps the locks; it is empty without one, and in older records.
	Family Family `json:"family,omitempty"`
}

// Family is a group of stores that share their vocabulary.
type Family string

// The families of stores.
const (
	FamilyRedis     Family = "redis"
	FamilyZooKeeper Family = "zookeeper"
	FamilyEtcd      Family = "etcd"
	FamilyConsul    Family = "consul"
	FamilySQL       Family = "sql"
)

// New makes a trace of events in order of their steps. The marks need only
// their name and time. The slices belong to the trace from then on. If no event has
// an [Op], as in older records, New derives what it can from their texts.
func New(h Header, events []Event, marks []Mark) *Trace {
	var pointers []*Event
	if events != nil {
		pointers = make([]*Event, len(events))
	}
	for i := range events {
		pointers[i] = &events[i]
	}
	return Of(h, pointers, marks)
}

// Of is like [New] for events that were allocated one by one.
func Of(h Header, events []*Event, marks []Mark) *Trace {
	upgrade(&h, events)
	return WithMarks(&Trace{header: h, events: events}, marks)
}

// WithMarks returns the same run with other marks, which it treats as [New] does. The two share their events.
func WithMarks(run *Trace, marks []Mark) *Trace {
	t := &Trace{header: run.header, events: run.events, marks: marks}
	for i := range t.marks {
		t.marks[i].Step = t.markStep(t.marks[i])
	}
	slices.SortStableFunc(t.marks, func(a, b Mark) int {
		return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.Step, b.Step))
	})
	return t
}

func (t *Trace) replay() []checkpoint {
	w := t.header.Start()
	stored := []checkpoint{{0, w.clone()}}
	for i, e := range t.events {
		w.Apply(e)
		if step := i + 1; step-stored[len(stored)-1].step >= max(minInterval, w.size()/entriesPerStep) {
			stored = append(stored, checkpoint{step, w.clone()})
		}
	}
	return stored
}

// Header says what was run.
func (t *Trace) Header() Header { return t.header }

// Len returns the number of steps.
func (t *Trace) Len() int { return len(t.events) }

// Event returns the event of step (1 ≤ step ≤ Len). It must not be changed.
func (t *Trace) Event(step int) *Event { return t.events[step-1] }

// Marks returns the named instants in order of time and steps. They must not be changed.
func (t *Trace) Marks() []Mark { return t.marks }

// markStep returns the mark's own step if that matches, else the last step that does, else the last at its
// instant, else the next.
func (t *Trace) markStep(m Mark) int {
	if m.Says != "" && 0 < m.Step && m.Step <= len(t.events) && m.Meets(t.Event(m.Step)) {
		return m.Step
	}
	last := t.StepBefore(m.At)
	for i := last; i > 0 && t.events[i-1].At == m.At; i-- {
		if m.Meets(t.events[i-1]) {
			return i
		}
	}
	if last > 0 && t.events[last-1].At == m.At {
		return last
	}
	return t.StepAt(m.At)
}

// StepAt returns the first step at or after the virtual time at, or the last step.
func (t *Trace) StepAt(at int64) int {
	return min(t.StepBefore(at-1)+1, len(t.events))
}

// StepBefore returns the last step at or before the virtual time at, or 0.
func (t *Trace) StepBefore(at int64) int {
	i, _ := slices.BinarySearchFunc(t.events, at+1, func(e *Event, at int64) int { return cmp.Compare(e.At, at) })
	return i
}

// At returns the world after step. Step 0 is the beginning; steps out of range are
// taken as the nearest one. The result is the caller's.
func (t *Trace) At(step int) World {
	step = max(0, min(step, len(t.events)))
	t.replayed.Do(func() { t.checkpoints = t.replay() })
	later, _ := slices.BinarySearchFunc(t.checkpoints, step+1, func(c checkpoint, step int) int { return c.step - step })
	from := &t.checkpoints[later-1]
	w := from.world.clone()
	for i := from.step; i < step; i++ {
		w.Apply(t.events[i])
	}
	return w
}

// Writes reports whether a client has tried to write a resource, or has committed a row.
func (t *Trace) Writes() bool {
	return slices.ContainsFunc(t.events, func(e *Event) bool { return e.Write != nil || e.CommitsRow() })
}

// CommitsRow reports whether the event commits a change to a row of data, rather than to a lock.
func (e *Event) CommitsRow() bool {
	return e.Kind == KindExec && slices.ContainsFunc(e.Changes, func(c KeyChange) bool { return c.Use == ObjectData })
}

// Violations lists the broken invariants with their steps, in order.
func (t *Trace) Violations() []StepViolation {
	var out []StepViolation
	for _, e := range t.events {
		for _, v := range e.Violations {
			out = append(out, StepViolation{Violation: v, Step: e.Step, At: e.At})
		}
	}
	return out
}

// Broken returns the names of the broken invariants, each once, in the order in
// which they broke.
func (t *Trace) Broken() []string {
	names := slicex.Map(t.Violations(), func(v StepViolation) string { return v.Invariant })
	return slicex.Unique(names)
}

// StepViolation is a violation with the step and virtual time of its first
// appearance.
type StepViolation struct {
	Violation
	Step int   `json:"step"`
	At   int64 `json:"at_ns"`
}

// Start returns the world before the first step.
func (h *Header) Start() World {
	w := World{
		Keys: map[KeyID]KeyChange{}, Truth: map[string]Truth{}, Holdings: map[HoldingID]Holding{},
		Watches: map[WatchID]WatchChange{}, Sessions: map[SessionID]SessionChange{},
	}
	w.Lanes = lanesOf(h.Actors)
	for _, a := range h.Actors {
		w.Actors = append(w.Actors, ActorView{Actor: a, State: StateRunning})
		if a.Role == RoleStore {
			w.Trusted = append(w.Trusted, a.Name)
		}
	}
	return w
}
