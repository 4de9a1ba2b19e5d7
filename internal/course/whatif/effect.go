package whatif

import (
	"maps"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// effect compares a changed run with the unchanged one, from which it departs at a step.
func effect(base *trace.Trace, r *runner.Result, step int) (text i18n.Text, matters bool) {
	text, matters = outcome(base, r, step)
	return join(" ", "", text, avoided(base, r.Trace, len(r.Settings.Params) == 0)), matters
}

// outcome compares the rules, data and results of the two runs.
func outcome(base *trace.Trace, r *runner.Result, step int) (text i18n.Text, matters bool) {
	if step == 0 && len(r.Missed) > 0 {
		return i18n.New("The run never reaches that point, so nothing changes.", "运行没有走到那一步，所以没有任何变化。"), false
	} else if step == 0 {
		return i18n.New("The run is exactly the same.", "运行过程完全相同。"), false
	}
	if fresh := newViolations(base, r.Trace); len(fresh) > 0 {
		v := fresh[max(0, slices.IndexFunc(fresh, func(v trace.StepViolation) bool { return aboutData(v.Invariant) }))]
		return i18n.Sprintf("At %v, %v. Without the change, the rule %v holds.", "%v 时，%v。没有这个改动，就不会违反规则%v。",
			time.Duration(v.At), v.Fact.Or(v.Reason), rule(v.Invariant)), true
	}
	if mended := newViolations(r.Trace, base); len(mended) > 0 {
		now := i18n.New("No rule breaks now.", "现在没有违反任何规则。")
		if still := r.Trace.Broken(); len(still) > 0 {
			now = i18n.Sprintf("The rule %v still breaks.", "仍然违反规则%v。", rule(still[0]))
		}
		return i18n.Sprintf("%v Without the change, %v breaks at %v.", "%[1]v改动之前，%[3]v 时会违反规则%[2]v。",
			now, rule(mended[0].Invariant), time.Duration(mended[0].At)), true
	}
	rules := i18n.New("No rule breaks.", "没有违反任何规则。")
	if len(base.Broken()) > 0 {
		rules = i18n.New("The same rules break as before.", "违反的规则和原来一样。")
	}
	was, is := resultsOf(base), resultsOf(r.Trace)
	for _, difference := range []i18n.Text{is.otherData(was), is.otherOutcome(was), is.otherOwners(was)} {
		if !difference.IsZero() {
			return join(" ", "", difference, is.otherTime(was), rules), true
		}
	}
	return join(" ", "", i18n.New("Every step ends as before.", "每一步的结果都和原来一样。"), is.otherTime(was), rules), false
}

// cutShort warns, if it applies, that a change has left a client busy at the end of the run.
// What has not happened by then might still happen later.
func cutShort(base, t *trace.Trace) i18n.Text {
	before := base.At(base.Len())
	for _, a := range t.At(t.Len()).Actors {
		if was, ok := before.Actor(a.Name); ok && a.Unfinished() && !was.Unfinished() {
			return i18n.Sprintf("The run ends at %v, before %v is done.", "运行在 %v 时结束，此时 %v 还没做完。", time.Duration(t.Header().End), a.Name)
		}
	}
	return i18n.Text{}
}

// results holds what the clients of a run achieve.
type results struct {
	steps   []stepID // in the order in which they end
	returns map[stepID]*trace.Event
	owners  []string
	data    map[string]string // the last accepted value of each resource
}

// stepID names a client's nth step.
type stepID struct {
	client string
	nth    int
}

func resultsOf(t *trace.Trace) *results {
	r := &results{returns: map[stepID]*trace.Event{}, data: map[string]string{}}
	done := map[string]int{}
	for step := 1; step <= t.Len(); step++ {
		e := t.Event(step)
		if e.Kind == trace.KindReturn && e.Outcome != "" {
			done[e.Actor]++
			k := stepID{e.Actor, done[e.Actor]}
			r.steps, r.returns[k] = append(r.steps, k), e
		}
		if w := e.Write; w != nil && w.Accepted && !w.Adds {
			r.data[w.Name] = w.Value
		}
		for _, truth := range e.Truths {
			if truth.Owner != "" {
				r.owners = append(r.owners, truth.Owner)
			}
		}
	}
	r.owners = slices.Compact(r.owners)
	return r
}

func (r *results) otherData(was *results) i18n.Text {
	for _, name := range slices.Sorted(maps.Keys(r.data)) {
		if old, ok := was.data[name]; ok && old != r.data[name] {
			return i18n.Sprintf("In the end, %v is %v instead of %v.", "%v 最终是 %v，而不是 %v。", name, r.data[name], old)
		}
	}
	return i18n.Text{}
}

func (r *results) otherOutcome(was *results) i18n.Text {
	for _, k := range slices.Concat(was.steps, r.steps) {
		switch old, e := was.returns[k], r.returns[k]; {
		case e == nil:
			return i18n.Sprintf("%v does not finish its %v.", "%v 没有完成 %v。", k.client, old.Act().Verb)
		case old == nil:
			return i18n.Sprintf("%v's %v now ends, with %q.", "%v 的 %v 现在会结束，结果是 %v。", k.client, e.Act().Verb, e.Outcome)
		case old.Outcome != e.Outcome:
			return i18n.Sprintf("%v's %v ends with %q instead of %q.", "%v 的 %v 结果是 %v，而不是 %v。", k.client, e.Act().Verb, e.Outcome, old.Outcome)
		}
	}
	return i18n.Text{}
}

func (r *results) otherOwners(was *results) i18n.Text {
	if slices.Equal(r.owners, was.owners) {
		return i18n.Text{}
	}
	return i18n.New("The lock changes hands in a different order.", "锁易手的顺序变了。")
}

// otherTime names the first grant that both runs have, but at different times.
func (r *results) otherTime(was *results) i18n.Text {
	for _, k := range r.steps {
		if old, e := was.returns[k], r.returns[k]; old != nil && old.At != e.At && timeline.Granted(e, k.client) && timeline.Granted(old, k.client) {
			return i18n.Sprintf("%v gets the lock at %v instead of %v.", "%v 在 %v 时拿到锁，原来是 %v。", k.client, time.Duration(e.At), time.Duration(old.At))
		}
	}
	return i18n.Text{}
}
