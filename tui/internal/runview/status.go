package runview

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// status is what a client thinks or what a server knows, in several forms.
type status struct {
	forms []string
	look  cells.Look
}

// loud is the look of a wrong belief, and of nothing else.
const loud = looks.Bad | cells.Reverse

func (s *scene) says(look cells.Look, text i18n.Text, args ...any) status {
	if look == loud {
		return status{prefixed(s.Sign.Parted+" ", s.forms(text, args...)), look}
	}
	return status{s.forms(text, args...), look}
}

// status returns the line under an actor's name. It has no forms if there is nothing to say.
func (s *scene) status(actor int) status {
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
func (s *scene) belief(actor int) status {
	a, claim := &s.world.Actors[actor], s.line.State(s.step, actor).Claim
	switch {
	case s.line.Superseded(s.step, actor):
		lease, _ := s.line.Lease(s.step, actor)
		return s.says(loud, reliesOn, lease.Grant)
	case claim == timeline.ClaimDenied:
		return s.says(loud, thinksItHas)
	case claim == timeline.ClaimWorks:
		return s.says(loud, worksUnleased)
	case claim == timeline.ClaimHolds && a.State == trace.StatePaused:
		return s.says(looks.Good, pausedWithLock)
	case claim == timeline.ClaimHolds && a.Asks != "":
		return s.says(looks.Good, hasAndAsks)
	case claim == timeline.ClaimHolds:
		return s.says(looks.Good, has, s.tr(theLock))
	case a.State == trace.StatePaused:
		return s.says(looks.Plain, isPaused)
	}
	return s.activity(actor)
}

func (s *scene) activity(actor int) status {
	a, last := &s.world.Actors[actor], s.Run.latest(actor, s.step)
	holds, waits := s.rowLocks(a.Name)
	owners := s.line.Tally(s.step).Owners
	switch {
	case last == nil:
		return status{}
	case s.world.Releasing(actor):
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
func (s *scene) rowLocks(client string) (holds []string, waits string) {
	for _, c := range s.world.Sessions {
		if c.Actor == client {
			waits = max(waits, s.phrase(c.WaitFact, c.Waits))
			if s.line.Subject == timeline.SubjectRows {
				holds = append(holds, s.held(c)...)
			}
		}
	}
	slices.Sort(holds)
	return holds, waits
}

// truth returns who owns the lock on a server. Without a lock it returns the data.
func (s *scene) truth(store int) status {
	h, v := s.line.State(s.step, store).Holding, s.line.Tally(s.step)
	switch {
	case s.line.Subject == timeline.SubjectRows, s.line.Subject == timeline.SubjectNone:
		return s.values(s.Run.name(store))
	case h == nil && s.line.Subject == timeline.SubjectCount:
		return s.says(looks.Store, countIs, 0)
	case h == nil:
		return s.says(looks.Store, lockFree)
	case len(h.Owners) == 0:
		return s.says(looks.Store, countIs, h.Count)
	case v.Speaker != "" && v.Speaker != s.Run.name(store):
		return s.says(looks.Dim, onlyHere, s.cast.tag(h))
	case len(s.line.Locks) > 1:
		return s.says(looks.Store, locksOf, some(h.Owners), s.cast.tag(h))
	case len(h.Owners) > 1:
		return s.says(looks.Store, shareLock, some(h.Owners), s.cast.tag(h))
	}
	if owner, known := s.line.Actor(h.Owners[0]); known && s.line.Superseded(s.step, owner) {
		return s.says(looks.Store, ownsLock, v.Grant, v.Grant)
	}
	return s.says(looks.Store, ownsLock, h.Owners[0], s.cast.tag(h))
}

// quorum returns the joint answer of servers of which a majority must agree.
func (s *scene) quorum() status {
	switch v := s.line.Tally(s.step); {
	case len(v.Owners) > 0:
		return s.says(looks.Store, ownsMajority, some(v.Owners), v.Agree, v.Of)
	case len(v.Votes) > 0 || v.Of-v.Down < v.Quorum():
		return s.says(looks.Store, noMajority)
	}
	return s.says(looks.Store, lockFree)
}

// values returns the first values that a resource or store keeps.
func (s *scene) values(keeper string) status {
	keys := s.world.KeysOf(keeper)
	var pairs []string
	st := status{look: looks.Store}
	for i, k := range keys[:min(len(keys), maxNamed)] {
		pairs = append(pairs, strings.TrimPrefix(k.Key+" = ", keeper+" ")+s.phrase(k.Fact, k.Value))
		form := strings.Join(pairs, ", ")
		if i+1 < len(keys) {
			form += ", " + s.Sign.Ellipsis
		}
		st.forms = slices.Insert(st.forms, 0, form)
	}
	return st
}

// crowdStatus returns the strongest claim in a shared lane, or else counts its clients.
func (s *scene) crowdStatus(crowd []int) status {
	best, claim, busy, done := 0, timeline.ClaimNone, 0, 0
	for _, actor := range crowd {
		if c := s.line.State(s.step, actor).Claim; c > claim {
			best, claim = actor, c
		}
		switch a := &s.world.Actors[actor]; {
		case !a.Unfinished():
			done++
		case a.Action != nil:
			busy++
		}
	}
	switch waiting := s.waitingIn(crowd); {
	case claim != timeline.ClaimNone:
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

func (s *scene) waitingIn(crowd []int) (n int) {
	for _, name := range s.world.Waiters() {
		actor, _ := s.line.Actor(name)
		if _, in := slices.BinarySearch(crowd, actor); in {
			n++
		}
	}
	return n
}
