package diagnosis

import (
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/verbs"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// run answers questions about a trace. A method that looks for an event returns nil if there is none.
type run struct {
	*trace.Trace
	lock     string
	ttl      time.Duration
	store    i18n.Text // its name in a sentence
	requests []*request
}

func newRun(t *trace.Trace, ttl time.Duration) *run {
	r := &run{Trace: t, lock: t.Header().Lock, ttl: ttl, store: i18n.New("The store", "锁服务")}
	switch t.Header().Family {
	case trace.FamilyRedis:
		r.store = i18n.Same("Redis")
	case trace.FamilyZooKeeper:
		r.store = i18n.Same("ZooKeeper")
	}
	r.requests = r.collectRequests()
	return r
}

// onRedis reports whether the lock is a key with a TTL. Other stores renew sessions, which may leave no events.
func (r *run) onRedis() bool { return r.Header().Family == trace.FamilyRedis }

func at(e *trace.Event) time.Duration { return time.Duration(e.At) }

// Last returns the last matching event up to a step, or nil.
func Last(t *trace.Trace, step int, matches func(*trace.Event) bool) *trace.Event {
	for ; step > 0; step-- {
		if e := t.Event(step); matches(e) {
			return e
		}
	}
	return nil
}

// Next returns the first matching event after a step, or nil.
func Next(t *trace.Trace, step int, matches func(*trace.Event) bool) *trace.Event {
	for step++; step <= t.Len(); step++ {
		if e := t.Event(step); matches(e) {
			return e
		}
	}
	return nil
}

// owner returns the client that the store has as the lock's owner after a step, or "".
func (r *run) owner(step int) string { return r.At(step).Truth[r.lock].Owner }

// newOwner returns the owner that an event gives the lock, which is "" if it frees it.
func (r *run) newOwner(e *trace.Event) (owner string, changed bool) {
	for _, t := range e.Truths {
		if t.Lock == r.lock {
			return t.Owner, true
		}
	}
	return "", false
}

// granted returns the last event up to a step that makes a client the owner.
func (r *run) granted(client string, step int) *trace.Event {
	return Last(r.Trace, step, func(e *trace.Event) bool {
		owner, changed := r.newOwner(e)
		return changed && owner == client
	})
}

// showsOwners reports whether the run knows who owns the lock. It does not if no single key says so.
func (r *run) showsOwners() bool {
	return Last(r.Trace, r.Len(), func(e *trace.Event) bool { return len(e.Truths) > 0 }) != nil
}

// key returns the state of the lock's key after a step, and the event that has set it.
func (r *run) key(step int) (key trace.KeyChange, set *trace.Event) {
	isLock := func(c trace.KeyChange) bool { return c.Key == r.lock || c.Lock == r.lock }
	set = Last(r.Trace, step, func(e *trace.Event) bool { return slices.ContainsFunc(e.Changes, isLock) })
	if set != nil {
		key = set.Changes[slices.IndexFunc(set.Changes, isLock)]
	}
	return key, set
}

// phase is what a client is doing with the lock.
type phase int

const (
	idle phase = iota // before its first call, after a release, or after a failed attempt
	acquiring
	holding
	releasing
)

// phaseFrom returns the phase that an event begins for its actor.
func phaseFrom(e *trace.Event) (p phase, begins bool) {
	called, returned := e.Kind == trace.KindCall, e.Kind == trace.KindReturn && e.Outcome != "" // a skipped step has none
	if !called && !returned {
		return idle, false
	}
	switch verb := verbs.Of(e.Act().Verb); {
	case verb.Has(verbs.Asks) && called:
		return acquiring, true
	case verb.Has(verbs.Asks) && e.Outcome == "ok":
		return holding, true
	case verb.Has(verbs.Releases) && called:
		return releasing, true
	default:
		return idle, verb.Has(verbs.Asks) || verb.Has(verbs.Releases)
	}
}

// began returns the event with which a client last entered one of some phases, up to a step.
func (r *run) began(client string, step int, phases ...phase) *trace.Event {
	return Last(r.Trace, step, func(e *trace.Event) bool {
		p, begins := phaseFrom(e)
		return begins && e.Actor == client && slices.Contains(phases, p)
	})
}

// phase returns what a client is doing after a step.
func (r *run) phase(client string, step int) phase {
	e := r.began(client, step, idle, acquiring, holding, releasing)
	if e == nil {
		return idle
	}
	p, _ := phaseFrom(e)
	return p
}

// warning returns the event at which a client's lock reports the loss of the hold that it has at a step.
func (r *run) warning(client string, step int) *trace.Event {
	hold := r.began(client, step, holding)
	if hold == nil {
		return nil
	}
	end := Next(r.Trace, hold.Step, func(e *trace.Event) bool {
		return slices.ContainsFunc(e.Beliefs, func(b trace.Belief) bool { return b.Actor == client && !b.Holds })
	})
	if end == nil || end.State != "" || r.phase(client, end.Step) != holding {
		return nil
	}
	return end
}

// paused reports whether a client is paused at any time between two steps.
func (r *run) paused(client string, from, to int) bool {
	start := Last(r.Trace, to, func(e *trace.Event) bool { return e.Actor == client && e.State == trace.StatePaused })
	if start == nil {
		return false
	}
	end := Next(r.Trace, start.Step, func(e *trace.Event) bool { return e.Actor == client && e.State != "" })
	return end == nil || end.Step > from
}

// unreachable reports whether a partition or an outage may keep a client from the store, at any time from an instant
// up to a step. The run does not show a request that waits for a new connection meanwhile. TCP's back-off can
// double the length of the fault.
func (r *run) unreachable(client string, from time.Duration, to int) bool {
	start := Last(r.Trace, to, func(e *trace.Event) bool {
		storeStops := r.isStore(e.Actor) && e.State != "" && e.State != trace.StateRunning
		return storeStops || e.Actor == client && e.Fact.ID() == "partition"
	})
	if start == nil {
		return false
	}
	end := Next(r.Trace, start.Step, func(e *trace.Event) bool {
		return e.Actor == start.Actor && (e.State == trace.StateRunning || e.Fact.ID() == "heal")
	})
	return end == nil || 2*at(end)-at(start) > from
}
