package timeline

import (
	"slices"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// State describes one actor after a step.
type State struct {
	Claim   Claim
	Process trace.ActorState
	// Holding is set only for a store that is up and has locks.
	Holding *Holding
}

// Holding sums up the locks on one server.
type Holding struct {
	Owners []string // in header order
	Count  int      // units without a named owner, such as a latch's count
}

func (h *Holding) equal(o *Holding) bool {
	return h == o || h != nil && o != nil && h.Count == o.Count && slices.Equal(h.Owners, o.Owners)
}

// Alive reports whether the actor can still act.
func (s State) Alive() bool { return s.Process != trace.StateCrashed && s.Process != trace.StateExited }

// State returns an actor's state after a step.
func (t *Timeline) State(step, actor int) State { return t.states[actor].at(step) }

// Partings returns the actors whose claims begin to contradict the stores at a step.
func (t *Timeline) Partings(step int) []int { return t.partings[step] }

// PartedAt returns the step since which belief and truth have disagreed, or 0 if they
// agree after step.
func (t *Timeline) PartedAt(step int) int { return t.parted.at(step) }

func (b *builder) addState(w *trace.World, actor int) {
	a, before := &w.Actors[actor], b.State(w.Step, actor)
	now := State{Claim: b.claim(w, a), Process: a.State, Holding: b.holding(w, a)}
	contradicted := before.Claim.Contradicts()
	if contradicted && now.Claim == ClaimHolds && !confirmed(w, a) {
		now.Claim = ClaimDenied // a denial stands when the store goes down
	}
	if now.Claim == before.Claim && now.Process == before.Process && now.Holding.equal(before.Holding) {
		return
	}
	b.states[actor].set(w.Step, now)
	switch {
	case now.Claim.Contradicts() && !contradicted:
		b.contradicting++
		b.partings[w.Step] = append(b.partings[w.Step], actor)
	case contradicted && !now.Claim.Contradicts():
		b.contradicting--
	}
}

func (b *builder) holding(w *trace.World, a *trace.ActorView) *Holding {
	if a.Role != trace.RoleStore || a.Gone() {
		return nil
	}
	var owners []string
	count := 0
	for _, lock := range b.Locks {
		h := w.Holdings[trace.HoldingID{Store: a.Name, Lock: lock}]
		owners, count = append(owners, h.Owners...), count+h.Count
	}
	if len(owners) == 0 && count <= 0 {
		return nil
	}
	return &Holding{b.inOrder(owners), count}
}

func (b *builder) addParted(step int) {
	switch {
	case b.contradicting == 0 && b.PartedAt(step) != 0:
		b.parted.set(step, 0)
	case b.contradicting > 0 && b.contradicting == len(b.partings[step]):
		b.parted.set(step, step)
	}
}
