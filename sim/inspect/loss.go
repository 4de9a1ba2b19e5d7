package inspect

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/base/verbs"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// FirstLoss finds the first living client that lacks its lock between a successful acquire and its release, up to
// a step. It returns the client and the event that has cost it the lock, or "" and nil.
func FirstLoss(t *trace.Trace, step int) (client string, loss *trace.Event) {
	header := t.Header()
	world := header.Start()
	entered := map[string][]trace.Belief{} // by client; a belief stays here until the release
	owned := map[string]bool{}             // the locks whose owners the store shows
	for e := range Between(t, 1, step) {
		asked := ""
		if a, known := world.Actor(e.Actor); known {
			asked = a.Asks
		}
		world.Apply(e)
		for _, truth := range e.Truths {
			owned[truth.Lock] = true
		}
		for i := range world.Actors {
			a := &world.Actors[i]
			releases := a.Action != nil && verbs.Has(a.Action.Verb, verbs.Releases|verbs.Wraps|verbs.Closes)
			switch {
			case releases, !a.Unfinished():
				delete(entered, a.Name) // its other locks come back with the return
				continue
			case e.Kind == trace.KindReturn && e.Actor == a.Name:
				entered[a.Name] = append(entered[a.Name], heldAfter(e, a, asked)...)
			}
			for _, b := range entered[a.Name] {
				if _, believes := a.Belief(b.Lock); b.Shared && !believes {
					return a.Name, e
				}
				if !b.Shared && owned[b.Lock] && Denied(&world, trace.Belief{Actor: a.Name, Lock: b.Lock}) {
					return a.Name, cmp.Or(EndedGrant(t, a.Name, b.Lock, e.Step), e)
				}
			}
		}
	}
	return "", nil
}

// heldAfter returns the locks under which a client goes on after the return e. An acquire of the lock asked can
// succeed without a belief, if the lease is already over by the client's own clock.
func heldAfter(e *trace.Event, a *trace.ActorView, asked string) []trace.Belief {
	if _, believes := a.Belief(asked); believes || asked == "" || e.Outcome != trace.OutcomeOK {
		return a.Beliefs
	}
	return append(slices.Clone(a.Beliefs), trace.Belief{Actor: a.Name, Lock: asked})
}

// Loss is the end of a lock that its holder has not released.
type Loss struct {
	Client string
	Event  *trace.Event
	Taker  string // the next client to get the lock before the rule breaks, or ""

	Frozen   bool // the client is paused when its lease runs out
	Watchdog bool // the run shows that the frozen client renews its lease by itself
}

// Expired reports whether the lock's time has run out.
func (l *Loss) Expired() bool { return expires(l.Event) }

func expires(e *trace.Event) bool {
	byTime := func(end trace.End) bool { return end.Cause == trace.CauseExpired || end.Cause == trace.CauseLapsed }
	return e.Kind == trace.KindExpire || slices.ContainsFunc(e.Ends, byTime)
}

// lossBefore returns the loss of a lock that has led to a violation. It has led to wrong data only if another client
// has taken the lock, and the loser has used the data afterwards or has left its writes half done.
func lossBefore(t *trace.Trace, broken *trace.Event) *Loss {
	l := &Loss{}
	l.Client, l.Event = FirstLoss(t, broken.Step)
	if l.Event == nil {
		l.Client, l.Event = Client(broken), expiryOf(t, Client(broken), broken.Step) // in the middle of its release
	}
	if l.Event == nil {
		return nil
	}
	if grant, _ := lastGrant(t, l.Client, l.Event.Step); grant == nil && !EndsBelief(l.Event, l.Client) {
		return nil // it has never had the lock
	}
	for e := range Between(t, l.Event.Step, broken.Step) {
		for _, truth := range e.Truths {
			isOther := truth.Owner != "" && truth.Owner != l.Client
			if l.Taker == "" && isOther && Grant(t, l.Client, truth.Lock, l.Event.Step) != nil {
				l.Taker = truth.Owner
			}
		}
	}
	last := LastOf(t, l.Client, broken.Step, RunsStep)
	usesData := last != nil && last.Step > l.Event.Step
	if isAboutData(broken) && (l.Taker == "" || !usesData && !isHalfDone(t, l.Client, broken)) {
		return nil
	}
	world := t.At(l.Event.Step)
	loser, _ := world.Actor(l.Client)
	l.Frozen = l.Expired() && loser.State == trace.StatePaused
	l.Watchdog = l.Frozen && hasWatchdog(t, l)
	return l
}

var sqlWord = regexp.MustCompile(`[\pL\pN_]+`)

// isHalfDone reports whether a client has changed data before a violation, and stands at a write that could have
// prevented it: one to a resource, to a table that the other client has read, or to the rows that break the rule.
func isHalfDone(t *trace.Trace, client string, broken *trace.Event) bool {
	world := t.At(broken.Step)
	a, _ := world.Actor(client)
	if a.Action == nil || LastOf(t, client, broken.Step, ChangesData) == nil {
		return false
	}
	next := a.Action
	if !verbs.Has(next.Verb, verbs.SQL) || verbs.Is(next.Verb, verbs.Select) {
		return verbs.Has(next.Verb, verbs.Writes)
	}
	mentions := func(word string) bool {
		return slices.ContainsFunc(sqlWord.FindAllString(next.Args[0], -1), func(w string) bool { return strings.EqualFold(w, word) })
	}
	readsIt := func(e *trace.Event) bool { return Reads(e) && mentions(e.Request().Target) }
	return LastOf(t, Client(broken), broken.Step, readsIt) != nil || mentions(broken.Request().Target) && !mentions("INSERT")
}

// hasWatchdog reports whether a client sends a renewal of the lock that it loses, although it has no step that does.
func hasWatchdog(t *trace.Trace, l *Loss) bool {
	asks := func(e *trace.Event) bool {
		return e.Actor == l.Client && isCall(e) && verbs.Has(e.Act().Verb, verbs.Asks|verbs.Wraps)
	}
	renews := func(e *trace.Event) bool {
		return e.Kind == trace.KindSend && e.Request().Purpose == trace.PurposeRenew
	}
	byHand := func(e *trace.Event) bool { return isCall(e) && verbs.Has(e.Act().Verb, verbs.Renews) }
	end := t.Len()
	if next := Next(t, l.Event.Step, asks); next != nil {
		end = next.Step
	}
	acquire, renewal := Last(t, l.Event.Step, asks), LastOf(t, l.Client, end, renews)
	return acquire != nil && renewal != nil && renewal.Step > acquire.Step && LastOf(t, l.Client, end, byHand) == nil
}

// expiryOf returns the expiry that has ended a client's last grant up to a step.
func expiryOf(t *trace.Trace, client string, step int) *trace.Event {
	_, lock := lastGrant(t, client, step)
	if end := EndedGrant(t, client, lock, step); end != nil && expires(end) {
		return end
	}
	return nil
}

// lastGrant is like [Grant] for any lock, and also returns that lock.
func lastGrant(t *trace.Trace, client string, step int) (grant *trace.Event, lock string) {
	owns := func(truth trace.Truth) bool { return truth.Owner == client }
	grant = Last(t, step, func(e *trace.Event) bool { return slices.ContainsFunc(e.Truths, owns) })
	if grant == nil {
		return nil, ""
	}
	return grant, slicex.Find(grant.Truths, owns).Lock
}
