package duel

import (
	"errors"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// guess returns what the learner guesses in the attack, which depends on the kind of its dial.
func (b *builder) guess(round *catalog.Round) (*catalog.Guess, error) {
	if round.Positions[0].Breaks || !round.Positions[round.Shown].Breaks {
		return nil, errors.New("the dial must start at a harmless value, and show one that breaks the lock")
	}
	if b.Count != "" {
		return round.GuessCount(b.Counted, b.Guesses)
	}
	if round.Places {
		return round.GuessPlace(), nil
	}
	var times []time.Duration
	for _, r := range b.runs[round.Name] {
		d, err := script.ParseDuration(r.value)
		if err != nil {
			return nil, err
		}
		times = append(times, d)
	}
	if round.Edge == 0 {
		return round.GuessMoment(times), nil
	}
	if slices.ContainsFunc(round.Positions[round.Edge:], func(p catalog.Position) bool { return !p.Breaks }) {
		return nil, errors.New("a dial with an edge must break the lock at every later value")
	}
	return round.GuessEdge(times), nil
}
