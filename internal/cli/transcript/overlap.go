package transcript

import (
	"cmp"
	"maps"
	"slices"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// overlap reports the first two clients that work under one lock at once. A holder whose
// lease ends during its work breaks no default invariant, so the run would pass in silence.
func (t *transcript) overlap() {
	narrated := t.opts.Lesson != nil && !isChanged(t.r)
	if narrated || len(t.tr.Broken()) > 0 || slices.Contains(t.tr.Header().Checks, "one-at-work") {
		return
	}
	if first, second, step := firstOverlap(t.tr); step > 0 {
		from, to := t.tr.Event(step).At, endOfWork(t.tr, step, first, second)
		t.print(overlapNotice, first, second, trace.Instant(from), trace.Instant(to))
	}
}

// section holds the locks that a client has entered and not released, even if their leases
// have ended. The value is true for a shared grant.
type section map[string]bool

func (s section) excludes(other section) bool {
	for lock, shared := range s {
		if also, entered := other[lock]; entered && !(shared && also) {
			return true
		}
	}
	return false
}

// firstOverlap returns the step at which second begins to work beside first, or 0.
func firstOverlap(tr *trace.Trace) (first, second string, step int) {
	sections := map[string]section{}
	for _, a := range tr.Header().Actors {
		sections[a.Name] = section{}
	}
	var working []string
	w := tr.At(0)
	for i := 1; i <= tr.Len(); i++ {
		e := tr.Event(i)
		w.Apply(e)
		a, known := w.Actor(e.Actor)
		if !known || a.Role != trace.RoleClient {
			continue
		}
		mine := sections[a.Name]
		mine.follow(e, a, tr.Header().Lock)
		switch {
		case !a.Performs("work"):
			working = slices.DeleteFunc(working, func(name string) bool { return name == a.Name })
		case !slices.Contains(working, a.Name):
			for _, other := range working {
				if mine.excludes(sections[other]) && endOfWork(tr, i, other, a.Name) > e.At {
					return other, a.Name, i
				}
			}
			working = append(working, a.Name)
		}
	}
	return "", "", 0
}

// releasing lists the verbs that end with a release.
var releasing = []string{"release", "do", "press", "lock-and-like"}

// follow updates the section of client a after its event e.
func (s section) follow(e *trace.Event, a *trace.ActorView, mainLock string) {
	switch act := e.Act(); {
	case e.Kind != trace.KindReturn:
	case slices.Contains(releasing, act.Verb):
		maps.DeleteFunc(s, func(lock string, _ bool) bool {
			return act.Verb == "press" || lock == cmp.Or(act.Options["on"], mainLock)
		})
	case slices.Contains(act.Flags, "or-continue"):
		s[cmp.Or(act.Options["on"], mainLock)] = slices.Contains(act.Flags, "read")
	}
	for _, b := range a.Beliefs {
		s[b.Lock] = b.Shared
	}
}

// endOfWork returns the time at which one of the working clients first stops after a step.
func endOfWork(tr *trace.Trace, step int, clients ...string) int64 {
	for i := step + 1; i <= tr.Len(); i++ {
		e := tr.Event(i)
		if slices.Contains(clients, e.Actor) && (e.Doing != nil || e.State == trace.StateCrashed) {
			return e.At
		}
	}
	return tr.Header().End
}
