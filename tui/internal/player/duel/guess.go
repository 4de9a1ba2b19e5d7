package duel

import (
	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/route"
)

// Guessing reports whether a screen is a dial that still hides its results, so that turning it only moves the guess.
func (d *State) Guessing(s *route.Screen) bool {
	return s.Kind == route.KindDial && d.dials.Guessing(d.duel().Rounds[s.Round])
}

// Knob returns the position of a dial's knob, from 0: that of the guess, or else of the shown run.
func (d *State) Knob(dial *route.Screen) int {
	if d.Guessing(dial) {
		return d.guesses[dial.Round]
	}
	return d.Position(dial)
}

// HasGuess reports whether a screen is a dial with a guess that the user has yet to commit to.
func (d *State) HasGuess(s *route.Screen) bool { return d.Guessing(s) && d.guesses[s.Round] > 0 }

// GuessKeys returns the characters that continue the typed guess.
func (d *State) GuessKeys(dial *route.Screen) string {
	return d.duel().Rounds[dial.Round].GuessKeys(d.typed)
}

// TypeGuess takes one of the [State.GuessKeys], and moves the guess to the typed value; see [catalog.Round.TypeGuess].
func (d *State) TypeGuess(dial *route.Screen, key string) {
	d.typed, d.guesses[dial.Round] = d.duel().Rounds[dial.Round].TypeGuess(d.typed, key)
}

// Refusal says why the number that was typed on a screen is not a guess. It is usually empty.
func (d *State) Refusal(s *route.Screen) i18n.Text {
	if d.typed == "" || !d.Guessing(s) || d.HasGuess(s) {
		return i18n.Text{}
	}
	return d.duel().Rounds[s.Round].RefuseGuess(d.typed)
}

// CheckGuess commits to the guess on a dial, and turns the dial to its run. A guess at the attack counts as a
// prediction. A right one earns a star, unless the answer was given away.
func (d *State) CheckGuess(dial *route.Screen) {
	name := dial.Round
	outcome := &d.duel().Rounds[name].Guess.Outcomes[d.guesses[name]]
	id := d.variants.LessonID()
	if name == catalog.AttackPhase && !d.presenting() {
		d.variants.Progress().Answer(id, catalog.GuessAnswer, outcome.Right)
		if outcome.Right && !d.variants.Progress().Shown(id, catalog.AttackPhase) {
			d.variants.Progress().SetBroke(id)
		}
	}
	d.outcomes[name], d.dials[name] = outcome, outcome.Position
}
