package scene

import (
	"cmp"
	"slices"
	"sort"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// history lists what happens in a whole run, for headlines and endings. All lists are in the
// order of their steps, which are those of the trace.
type history struct {
	*timeline.Timeline
	violations   []trace.StepViolation
	grants       []grant
	writes       []write
	actions      []deed
	byClient     map[string][]int // indexes into actions
	wakes        []int            // steps
	deadlocks    []int            // the steps at which a database reports one
	crashes      []int            // steps
	ownerChanged Track[int]       // the step of the latest change of an owner
	idle         []idleness
	initial      map[string]string            // the first value of each key
	changes      map[string][]change          // by key; the rows of a table by its name
	trusted      []string                     // the servers that decide at the start, unless all do
	owners       map[string]map[string]string // by lock and server, while the history is being made
}

// grant is a lock as its client learns of it.
type grant struct {
	trace.Belief
	step int
}

// change is a new value of a key.
type change struct {
	*trace.KeyChange
	step int
}

// deed is one action of a client's script.
type deed struct {
	trace.Action
	client, lock string // lock is the one that it asks for, if any
	from, to     int    // to is 0 if it never returns
	answered     int    // the step of the first reply, or 0
	votes        []int  // the steps at which more servers than before name the client as owner
	cut          int    // the step at which the client's process ends during the action, or 0
	outcome      string
}

// endedBy reports whether the action has returned after a step.
func (d *deed) endedBy(step int) bool { return d.to > 0 && d.to <= step }

// cutBy reports whether the client's process has ended during the action after a step.
func (d *deed) cutBy(step int) bool { return d.cut > 0 && d.cut <= step }

// reached returns the last step of the action up to a step.
func (d *deed) reached(step int) int { return min(step, cmp.Or(d.to, d.cut, step)) }

// waits reports whether the action's length depends on other clients.
func (d *deed) waits() bool {
	return d.outcome != "skipped" && !slices.Contains([]string{"work", "release", "renew", "close", "exit", "crash"}, d.Verb)
}

func newHistory(tl *timeline.Timeline) *history {
	h := &history{
		Timeline: tl, violations: tl.Trace.Violations(), byClient: map[string][]int{},
		initial: map[string]string{}, changes: map[string][]change{}, owners: map[string]map[string]string{},
	}
	held := map[[2]string]string{} // grants by client and lock
	for step := 1; step <= tl.Len(); step++ {
		e := tl.Trace.Event(step)
		for _, b := range e.Beliefs {
			key := [2]string{b.Actor, b.Lock}
			if owner, holds := held[key]; !b.Holds {
				delete(held, key)
			} else if !holds || owner != b.Owner {
				held[key], h.grants = b.Owner, append(h.grants, grant{b, step})
			}
		}
		for i, c := range e.Changes {
			if _, known := h.initial[c.Key]; !known {
				h.initial[c.Key] = c.Value
			}
			h.changes[tableOf(c.Key)] = append(h.changes[tableOf(c.Key)], change{&e.Changes[i], step})
		}
		if e.Kind == trace.KindReceive && e.Wake {
			h.wakes = append(h.wakes, step)
		}
		if e.Kind == trace.KindExec && e.ShortReply.ID() == "reply-deadlock" {
			h.deadlocks = append(h.deadlocks, step)
		}
		if e.State == trace.StateCrashed {
			h.crashes = append(h.crashes, step)
		}
		if len(tl.OwnerChanges(step)) > 0 {
			h.ownerChanged.Set(step, step)
		}
		if e.At == 0 && e.Trusted != nil {
			h.trusted = e.Trusted
		}
		h.addAction(e)
		h.addWrite(e)
		h.addIdleness(e)
	}
	return h
}

func (h *history) addAction(e *trace.Event) {
	if e.Kind == trace.KindCall {
		h.byClient[e.Actor] = append(h.byClient[e.Actor], len(h.actions))
		h.actions = append(h.actions, deed{Action: e.Act(), client: e.Actor, from: e.Step})
	}
	h.addVotes(e)
	d := h.running(e.Actor)
	if d == nil {
		return
	}
	if e.Asks != nil {
		d.lock = cmp.Or(*e.Asks, d.lock)
	}
	if e.Kind == trace.KindReceive {
		d.answered = cmp.Or(d.answered, e.Step)
	}
	if e.State == trace.StateCrashed || e.State == trace.StateExited {
		d.cut = cmp.Or(d.cut, e.Step)
	}
	if e.Kind == trace.KindReturn {
		d.to, d.outcome = e.Step, cmp.Or(e.Outcome, "skipped")
	}
}

// running returns the client's innermost unfinished action while the history is being made, or nil.
func (h *history) running(client string) *deed {
	own := h.byClient[client]
	for _, i := range slices.Backward(own[max(len(own)-2, 0):]) { // an action contains at most one other
		if h.actions[i].to == 0 {
			return &h.actions[i]
		}
	}
	return nil
}

// latest returns the last action of a client that has begun by a step and matches, or nil.
func (h *history) latest(client string, step int, matches func(*deed) bool) *deed {
	for _, i := range slices.Backward(h.byClient[client]) {
		if d := &h.actions[i]; d.from <= step && matches(d) {
			return d
		}
	}
	return nil
}

// first returns the run's first action with one of the verbs, or nil.
func (h *history) first(verbs ...string) *deed {
	return slicex.FindPointer(h.actions, func(d *deed) bool { return slices.Contains(verbs, d.Verb) })
}

// broken returns the violations of some rules from one step to another, both included.
func (h *history) broken(from, to int, rules ...string) []trace.StepViolation {
	past := upTo(h.violations, to, func(v trace.StepViolation) int { return v.Step })
	return slicex.Filter(past, func(v trace.StepViolation) bool { return v.Step >= from && slices.Contains(rules, v.Invariant) })
}

// breaks reports whether the run ever breaks one of the rules.
func (h *history) breaks(rules ...string) bool {
	return slices.ContainsFunc(h.violations, func(v trace.StepViolation) bool { return slices.Contains(rules, v.Invariant) })
}

func (h *history) grantsUpTo(step int) []grant {
	return upTo(h.grants, step, func(g grant) int { return g.step })
}

func (h *history) changesUpTo(key string, step int) []change {
	return upTo(h.changes[key], step, func(c change) int { return c.step })
}

// upTo returns the items that are not after a step.
func upTo[T any](items []T, step int, stepOf func(T) int) []T {
	return items[:sort.Search(len(items), func(i int) bool { return stepOf(items[i]) > step })]
}

func itself(step int) int { return step }

// argument returns the names in an argument of a violation, counted from 0. It returns nil
// for an old recording, which has no facts.
func argument(v trace.StepViolation, i int) []string {
	f := v.Fact
	if f.ID() == "clauses" && len(f.Args()) > 0 {
		f = f.Args()[0]
	}
	if args := f.Args(); i < len(args) {
		return names(args[i])
	}
	return nil
}

// names returns the items of a list, or the only one.
func names(list trace.Fact) []string {
	if list.ID() == "" {
		return []string{list.String()}
	}
	return slicex.Map(list.Args(), trace.Fact.String)
}
