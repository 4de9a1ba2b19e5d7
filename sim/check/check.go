// Package check is simulator machinery: it holds the invariants of a run. An invariant inspects the
// world after every step and, when it breaks, gives the reason in one line.
package check

import (
	"time"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Invariant is a property that must hold at every step of a run. It has state
// and serves one run.
type Invariant interface {
	// Name is the name used in scenario files.
	Name() string
	// Check inspects the world after event e. It returns the reason if e broke the invariant, and
	// otherwise the zero Fact. It does not repeat an earlier violation.
	Check(w *trace.World, e *trace.Event) trace.Fact
	// Finish inspects the final world. orderly means that the run came to rest by itself, before
	// the scenario's time limit.
	Finish(w *trace.World, orderly bool) trace.Fact
}

// holds is the result of a check that finds nothing.
var holds trace.Fact

// Timed is an invariant that can break merely because time passes.
type Timed interface {
	Invariant
	// Bound returns the delay after a change of state at which Overdue must be called.
	Bound() time.Duration
	// Overdue is Check for an instant without an event.
	Overdue(w *trace.World, now int64) trace.Fact
}

// Undoer is an invariant for which a write no longer counts once it is rolled back.
type Undoer interface {
	Invariant
	// Undo forgets the write of an event that Check has seen.
	Undo(e *trace.Event)
}

// Setup describes a run to its invariants.
type Setup struct {
	Lock    string         // the key of the lock
	More    []string       // the keys of further locks
	Permits int            // of a semaphore; 1 for a lock
	Bound   time.Duration  // how long a lock may stay taken after its holder is gone
	Min     map[string]int // the lower bounds of resources by name
	// Stores names the store of each resource, which shows its value as a key with the resource's name.
	Stores map[string]string
}

// Topic is what an invariant is about.
type Topic string

// The topics.
const (
	// Beliefs: what clients believe. It can be wrong while the data stay right.
	Beliefs Topic = "beliefs"
	// Data: the contents of resources and tables.
	Data Topic = "data"
	// Lock: who owns the lock, and how waiters are served.
	Lock Topic = "lock"
)

// Info describes an invariant.
type Info struct {
	Name    string
	Topic   Topic
	Summary string
	// Default means that it is checked if a scenario names no invariants.
	Default bool
	New     func(Setup) Invariant
	// Liveness means that it breaks when a wait exceeds the bound, as a long outage can make any lock do.
	Liveness bool
	// AboutTime means that no step breaks it, but a wait or the end of the run. Liveness implies it.
	AboutTime bool
	// NeedsLock means that it says nothing about a run in which no client asks for a lock, such as one with only SQL.
	NeedsLock bool
	// NeedsOwner means that it can be judged only if the store shows who owns the lock.
	NeedsOwner bool
}

// All lists the invariants in the order in which they are shown.
func All() []Info {
	return []Info{
		define("mutual-exclusion", Beliefs, "at most one client believes that it holds the lock", true, perLock(newMutualExclusion)).locked(),
		define("one-at-work", Lock, "at most one client is working, whether or not it holds the lock", false, newOneAtWork),
		define("only-owner-releases", Lock, "no client removes another owner's lock", true, perLock(newOnlyOwnerReleases)).owned(),
		define("only-owner-renews", Lock, "only its owner prolongs a lock", true, perLock(newOnlyOwnerRenews)).owned(),
		define("eventual-release", Lock, "a lock becomes free within the bound after its holder is gone", true, perLock(newEventualRelease)).live().owned(),
		define("no-stale-write", Data, "a resource accepts no write of an earlier grant after one of a later grant of the same lock", true, newNoStaleWrite).locked(),
		define("no-oversell", Data, "a resource never falls below its lower bound", true, newNoOversell),
		define("no-lost-update", Data, "no write is based on a value that another client has changed since it was read; a write that is rolled back does not count", true, newNoLostUpdate),
		define("no-duplicates", Data, "a table has no duplicate rows", false, newNoDuplicates),
		define("tokens-grow", Lock, "every grant has a larger fencing token than all before", true, newTokensGrow).locked(),
		define("no-forgotten-waiter", Lock, "no client waits for longer than the bound for a lock that is free", false, perLock(newNoForgottenWaiter)).live().owned(),
		define("no-deadlock", Lock, "no client waits for its own lock, directly or through other clients, for longer than the bound", false, newNoDeadlock).timed(),
		define("no-long-wait", Lock, "no client waits for longer than the bound for one lock, one row or a connection", false, newNoLongWait).live(),
		define("no-conflict-error", Lock, "no step fails with a deadlock, a duplicate key, a serialization failure or an aborted transaction; a timeout does not count", false, newNoConflictError),
		define("no-lost-sale", Lock, "no step ends as sold-out or refused when a resource is above its lower bound", false, newNoLostSale),
		define("no-orphan", Lock, "no live client owns a lock without knowing it for longer than the bound", false, perLock(newNoOrphan)).live().owned(),
		define("no-false-renewal", Lock, "after the store has ended a grant, its client extends its own deadline at most once", false, perLock(newNoFalseRenewal)).owned(),
		define("no-lost-lease", Lock, "no client's lease ends while it works", false, newNoLostLease).locked(),
		define("no-herd", Lock, "the end of a grant wakes at most one waiter", false, newNoHerd).locked(),
		define("fifo", Lock, "grants follow the order in which clients have asked", false, newFIFO).locked(),
		define("at-most-permits", Beliefs, "the clients that believe they hold a permit never outnumber the permits", false, newAtMostPermits).locked(),
		define("no-lost-permit", Lock, "no client waits for longer than the bound while a permit has no holder", false, newNoLostPermit).live().locked(),
		define("no-skipped-job", Lock, "if a client skips its work because it did not get the lock, some client starts work during the run", false, newNoSkippedJob).timed(),
		define("nothing-left-behind", Lock, "at the end the lock is free", false, perLock(newNothingLeftBehind)).owned().timed(),
	}
}

// Find returns the invariant with that name.
func Find(name string) (Info, bool) {
	info := slicex.Find(All(), func(i Info) bool { return i.Name == name })
	return info, info.Name != ""
}

// TopicOf returns the topic of an invariant. Any name that [Find] does not know is that of a [Rule].
func TopicOf(name string) Topic {
	info, builtIn := Find(name)
	if !builtIn && name != "" {
		return Data
	}
	return info.Topic
}

// JudgesData reports whether a run writes data that one of its invariants checks. The rows of a
// scenario's own SQL count only if it has a [Rule], because nothing else says which rows are right.
func JudgesData(t *trace.Trace) bool {
	writesResource := false
	for step := 1; step <= t.Len(); step++ {
		writesResource = writesResource || t.Event(step).Write != nil
	}
	for _, name := range t.Header().Checks {
		info, builtIn := Find(name)
		if !builtIn && t.Writes() || info.Topic == Data && writesResource {
			return true
		}
	}
	return false
}

// define returns the row of an invariant that create builds.
func define(name string, topic Topic, summary string, isDefault bool, create func(base) Invariant) Info {
	return Info{Name: name, Topic: topic, Summary: summary, Default: isDefault, New: func(s Setup) Invariant {
		return create(base{
			name: name, lock: s.Lock, more: s.More, permits: s.Permits, bound: s.Bound, min: s.Min, stores: s.Stores,
		})
	}}
}

func (i Info) live() Info {
	i.Liveness = true
	return i.timed()
}

func (i Info) timed() Info {
	i.AboutTime = true
	return i
}

func (i Info) locked() Info {
	i.NeedsLock = true
	return i
}

func (i Info) owned() Info {
	i.NeedsOwner = true
	return i.locked()
}

// base gives invariants their name, their [Setup] and an end without a verdict.
type base struct {
	name    string
	lock    string
	more    []string
	permits int
	bound   time.Duration
	min     map[string]int
	stores  map[string]string
}

func (b *base) Name() string { return b.name }

func (*base) Finish(*trace.World, bool) trace.Fact { return holds }

// Bound implements [Timed] for the invariants that have Overdue too.
func (b *base) Bound() time.Duration { return b.bound }
