package traceview

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// status is what a client thinks or what a server knows, in several forms.
type status struct {
	forms []string
	look  cells.Look
}

// wrongBelief is the look of a wrong belief, and of nothing else.
const wrongBelief = looks.Bad | cells.Reverse

func (s *stepView) says(look cells.Look, text i18n.Text, args ...any) status {
	if look == wrongBelief {
		return status{prefixed(s.Sign.Parted+" ", s.forms(text, args...)), look}
	}
	return status{s.forms(text, args...), look}
}

// status returns the line under an actor's name. It has no forms if there is nothing to say.
func (s *stepView) status(actor int) status {
	switch a := &s.world.Actors[actor]; {
	case a.State == trace.StateCrashed:
		return status{prefixed(s.Sign.Crashed+" ", s.forms(isCrashed)), looks.Plain}
	case a.Role == trace.RoleClient:
		return s.belief(actor)
	case a.State == trace.StatePaused:
		return s.says(looks.Plain, isPaused)
	case a.Role == trace.RoleStore:
		return s.truth(actor)
	default:
		return s.values(a.Name)
	}
}

// belief returns what a client thinks of the lock, or else what it does.
func (s *stepView) belief(actor int) status {
	a, holder := &s.world.Actors[actor], s.timeline.State(s.Step, actor).Holder
	switch {
	case s.timeline.Superseded(s.Step, actor):
		lease, _ := s.timeline.Lease(s.Step, actor)
		return s.says(wrongBelief, reliesOn, lease.Grant)
	case holder == timeline.HolderMistaken:
		return s.says(wrongBelief, thinksItHas)
	case holder == timeline.HolderUnleased:
		return s.says(wrongBelief, worksUnleased)
	case holder == timeline.HolderValid && a.State == trace.StatePaused:
		return s.says(looks.Good, pausedWithLock)
	case holder == timeline.HolderValid && a.Asks != "":
		return s.says(looks.Good, hasAndAsks)
	case holder == timeline.HolderValid:
		return s.says(looks.Good, has, s.tr(theLock))
	case a.State == trace.StatePaused:
		return s.says(looks.Plain, isPaused)
	}
	return s.activity(actor)
}

func (s *stepView) activity(actor int) status {
	a, last := &s.world.Actors[actor], s.Run.latest(actor, s.Step)
	holds, waits := s.rowLocks(a.Name)
	owners := s.timeline.Tally(s.Step).Owners
	switch {
	case last == nil:
		return status{}
	case a.Performs("release"):
		return s.says(looks.Plain, isReleasing)
	case waits != "":
		return s.says(looks.Plain, waitsFor, waits)
	case last.Wake:
		return s.says(looks.Plain, isWoken)
	case a.Asks != "" && len(owners) > 0 && !slices.Contains(owners, a.Name):
		return s.says(looks.Plain, isWaiting)
	case a.Asks != "" || a.Performs("try"):
		return s.says(looks.Plain, isAsking)
	case len(holds) > 0:
		return s.says(looks.Good, holdsRows, some(holds), len(holds))
	case a.Performs("work"):
		return s.says(looks.Plain, isWorking)
	case a.Action != nil && !a.Gone():
		return status{actionForms(a.Doing, *a.Action), looks.Plain}
	case last.Fact.ID() == "not-acquired":
		return s.says(looks.Plain, wasRefused)
	case !a.Unfinished():
		return s.says(looks.Dim, isDone)
	}
	return status{}
}

// rowLocks returns what a client's sessions hold and wait for inside the stores.
func (s *stepView) rowLocks(client string) (holds []string, waits string) {
	for _, c := range s.world.Sessions {
		if c.Actor == client {
			waits = max(waits, s.phrase(c.WaitFact, c.Waits))
			if s.timeline.Subject == timeline.SubjectRows {
				holds = append(holds, s.held(c)...)
			}
		}
	}
	slices.Sort(holds)
	return holds, waits
}

// truth returns who owns the lock on a server. Without a lock it returns the data.
func (s *stepView) truth(store int) status {
	h, v := s.timeline.State(s.Step, store).Holding, s.timeline.Tally(s.Step)
	switch {
	case s.timeline.Subject == timeline.SubjectRows, s.timeline.Subject == timeline.SubjectNone:
		return s.values(s.Run.name(store))
	case h == nil && s.timeline.Subject == timeline.SubjectCount:
		return s.says(looks.Store, countIs, 0)
	case h == nil:
		return s.says(looks.Store, lockFree)
	case len(h.Owners) == 0:
		return s.says(looks.Store, countIs, h.Count)
	case v.Primary != "" && v.Primary != s.Run.name(store):
		return s.says(looks.Dim, onlyHere, s.plan.tag(h))
	case len(s.timeline.Locks) > 1:
		return s.says(looks.Store, locksOf, some(h.Owners), s.plan.tag(h))
	case len(h.Owners) > 1:
		return s.says(looks.Store, shareLock, some(h.Owners), s.plan.tag(h))
	}
	if owner, known := s.timeline.Actor(h.Owners[0]); known && s.timeline.Superseded(s.Step, owner) {
		return s.says(looks.Store, ownsLock, v.Grant, v.Grant)
	}
	return s.says(looks.Store, ownsLock, h.Owners[0], s.plan.tag(h))
}

// quorum returns the joint answer of servers of which a majority must agree.
func (s *stepView) quorum() status {
	switch v := s.timeline.Tally(s.Step); {
	case len(v.Owners) > 0:
		return s.says(looks.Store, ownsMajority, some(v.Owners), v.Agree, v.Of)
	case len(v.Votes) > 0 || v.Of-v.Down < v.Quorum():
		return s.says(looks.Store, noMajority)
	}
	return s.says(looks.Store, lockFree)
}

// values returns the first values that a resource or store keeps.
func (s *stepView) values(storage string) status {
	keys := s.world.KeysOf(storage)
	var pairs []string
	st := status{look: looks.Store}
	for i, k := range keys[:min(len(keys), maxNamed)] {
		name := k.Key + " = "
		if k.Key == storage { // the heading above has the name
			name = "= "
		}
		pairs = append(pairs, name+s.phrase(k.Fact, k.Value))
		form := strings.Join(pairs, ", ")
		if i+1 < len(keys) {
			form += ", " + s.Sign.Ellipsis
		}
		st.forms = slices.Insert(st.forms, 0, form)
	}
	return st
}

// crowdStatus returns the most alarming holder in a shared lane, or else counts its clients.
func (s *stepView) crowdStatus(crowd []int) status {
	best, holder, busy, done := 0, timeline.HolderNone, 0, 0
	for _, actor := range crowd {
		if c := s.timeline.State(s.Step, actor).Holder; c > holder {
			best, holder = actor, c
		}
		switch a := &s.world.Actors[actor]; {
		case !a.Unfinished():
			done++
		case a.Action != nil:
			busy++
		}
	}
	switch waiting := s.waitingIn(crowd); {
	case holder != timeline.HolderNone:
		st := s.belief(best)
		return status{prefixed(s.Run.name(best)+" ", st.forms), st.look}
	case waiting > 0:
		return s.says(looks.Plain, manyWaiting, waiting)
	case busy > 0:
		return s.says(looks.Plain, manyBusy, busy)
	case done == len(crowd):
		return s.says(looks.Dim, isDone)
	}
	return status{}
}

func (s *stepView) waitingIn(crowd []int) (n int) {
	for _, name := range s.world.Waiters() {
		actor, _ := s.timeline.Actor(name)
		if _, in := slices.BinarySearch(crowd, actor); in {
			n++
		}
	}
	return n
}

// Unfinished names, in at most width cells, the clients that still have steps to do, and says
// what a few of them do. It returns "" if there are none.
func (v View) Unfinished(width int) string {
	s := newStepView(v)
	actors := slices.DeleteFunc(s.Run.withRole(trace.RoleClient), func(a int) bool { return !s.world.Actors[a].Unfinished() })
	names := s.Run.names(actors)
	for i := 0; len(actors) <= maxNamed && i < len(actors); i++ {
		if st := s.activity(actors[i]); st.forms != nil {
			names[i] += s.trf(txt.WithReason, st.forms[0])
		}
	}
	return s.choose(width, []string{ranges(names), some(names)})
}
