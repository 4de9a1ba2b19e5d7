package timeline

import (
	"slices"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Claim is a client's view of the lock, compared with the stores.
type Claim uint8

// The claims, from the least to the most alarming.
const (
	ClaimNone   Claim = iota
	ClaimHolds        // believes it holds the lock, and no store denies it
	ClaimDenied       // believes it holds the lock, but does not
	ClaimWorks        // keeps working after its lease has ended
)

// Contradicts reports whether the claim is at odds with the stores.
func (c Claim) Contradicts() bool { return c == ClaimDenied || c == ClaimWorks }

func (b *builder) claim(w *trace.World, a *trace.ActorView) Claim {
	for _, belief := range a.Beliefs {
		if b.judged[belief.Lock] && !belief.Shared && denied(w, belief) {
			return ClaimDenied
		}
	}
	hasHeld := len(b.leases[b.actors[a.Name]]) > 0
	switch {
	case len(a.Beliefs) > 0:
		return ClaimHolds
	case hasHeld && a.Performs("work"):
		return ClaimWorks
	default:
		return ClaimNone
	}
}

// denied reports whether the stores rule a belief out. It may still be right while the
// servers that are down could complete its quorum.
func denied(w *trace.World, b trace.Belief) bool {
	if agrees(b, w.Truth[b.Lock]) {
		return false
	}
	v := w.Tally(b.Lock)
	possible := v.Down
	for _, o := range v.Votes {
		if agrees(b, o.Truth) {
			possible += o.Servers
		}
	}
	return possible < v.Quorum()
}

// confirmed reports whether the stores confirm any of the actor's beliefs.
func confirmed(w *trace.World, a *trace.ActorView) bool {
	return slices.ContainsFunc(a.Beliefs, func(b trace.Belief) bool { return b.Shared || agrees(b, w.Truth[b.Lock]) })
}

// agrees reports whether a belief matches the truth. The grants must match too, except for
// a reentrant client, which holds all its grants under its own name.
func agrees(b trace.Belief, t trace.Truth) bool {
	anyGrant := b.Owner == "" || b.Owner == b.Actor || t.Grant == ""
	return b.Actor == t.Owner && (anyGrant || b.Owner == t.Grant)
}

// Superseded reports whether the actor believes in one grant while the stores have
// another grant of the same actor.
func (t *Timeline) Superseded(step, actor int) bool {
	v := t.Tally(step)
	return t.State(step, actor).Claim == ClaimDenied && v.Grant != "" &&
		len(v.Owners) == 1 && v.Owners[0] == t.Header.Actors[actor].Name
}

// Granted reports whether e makes the named actor believe it holds a lock.
func Granted(e *trace.Event, actor string) bool {
	return slices.ContainsFunc(e.Beliefs, func(b trace.Belief) bool { return b.Actor == actor && b.Holds })
}

// Lease is a lease as its client knows it.
type Lease struct {
	From, Until int64 // when the client learnt of it, and its deadline or 0
	Grant       string
}

// Lease returns an actor's latest lease after a step and whether it has a deadline.
func (t *Timeline) Lease(step, actor int) (l Lease, expires bool) {
	l = t.leases[actor].at(step)
	return l, l.Until != 0
}

func (b *builder) addLeases(e *trace.Event) {
	for _, belief := range e.Beliefs {
		if i, ok := b.actors[belief.Actor]; ok {
			b.leases[i].set(e.Step, Lease{e.At, belief.Until, belief.Owner})
		}
	}
}
