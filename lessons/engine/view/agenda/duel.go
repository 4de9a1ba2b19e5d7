package agenda

import (
	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/route"
)

// Duel is a lesson's attack, on its dial or its board, as a row of slides with one vote. The slides of all options
// follow the vote, those of the answer last, so a clicker and a printout pass them all.
type Duel struct {
	Activities *catalog.Activities
	Slides     []Slide
	Vote       int      // an index into Slides: the choice of a patch, or else of a position of the attack's dial
	Options    []Option // at least two, in the order of their letters
	Answer     int      // an index into Options
}

// NoVote is the Vote of a user's puzzle without patches. Its [Duel] has no options.
const NoVote = -1

// KindChange is the kind of a [Slide] that shows the lines of a user's patch before the vote, without its name.
const KindChange route.Kind = "change"

// ChangeTitle heads a slide of [KindChange]. It takes the letter of the patch.
var ChangeTitle = i18n.New("Change %s", "改法 %s")

// Slide is one screen of a [Duel].
type Slide struct {
	route.Screen     // only its Kind, and the Sheet, Round or Patch that this kind shows
	Position     int // of the round's dial, from 0
	Step         int // of that position's trace; only for [route.KindWhy]
}

// Option is what the room can vote for.
type Option struct {
	Label       i18n.Text // plain text
	First, Last int       // indexes into the duel's Slides: those that play it
	Right       bool      // several positions of a dial can be right, and several patches of a user's puzzle
}

// AfterChoice returns where "next" and "back" lead from a slide once the room has made a choice: from a wrong
// option to the vote, and from there to the answer. The results can lie one beyond the slides.
func (d *Duel) AfterChoice(slide int) (next, back int) {
	next, back = slide+1, slide-1
	if d.Vote == NoVote {
		return next, back
	}
	answer := d.Options[d.Answer].First
	if slide == d.Vote {
		next = answer
	}
	for i, o := range d.Options {
		if slide == o.First {
			back = d.Vote
		}
		if slide == o.Last && !o.Right {
			next = d.Vote
		} else if slide == o.Last && i != d.Answer {
			next = answer
		}
	}
	return next, back
}

// Question returns the vote as a question.
func (d *Duel) Question(lang i18n.Lang) *catalog.Prediction {
	q := &catalog.Prediction{Text: d.Activities.Ask.In(lang), Answer: d.Answer}
	if d.Slides[d.Vote].Kind == route.KindDial {
		q.Text = d.Activities.Attack().Goal.In(lang)
	}
	for _, o := range d.Options {
		q.Choices = append(q.Choices, catalog.Choice{Text: o.Label.In(lang)})
	}
	return q
}

// Undecided reports whether a slide precedes the answer to the vote.
func (d *Duel) Undecided(slide int) bool {
	return d.Vote != NoVote && slide < d.Options[d.Answer].First
}
