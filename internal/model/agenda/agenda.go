// Package agenda describes a training as the terminal and the deck show it. Package
// internal/course/training builds it from a plan.
package agenda

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
)

// Training is a plan, resolved and run, in one language.
type Training struct {
	Title   string // plain text
	Lang    i18n.Lang
	Minutes int    // the sum of the parts
	Notes   string // Markdown, for the speaker while the title shows
	Parts   []Part
	// Notices name the marks that the runs of own scenarios lack.
	Notices []string
}

// Kind says what happens in a part.
type Kind uint8

// The kinds of part.
const (
	Lesson Kind = iota // a lesson or an own scenario, shown run by run
	Room               // an exercise without laptops: Text, all pictures, a vote and an answer for each, the Fixes
	Quiz               // each question, then its answer
	Talk               // a heading with Text: an opening, a discussion, a break
	Legend             // how to read the pictures; each view adds its own signs to Text
)

// Part is a line of the agenda.
type Part struct {
	Kind           Kind
	Title          string // plain text
	Start, Minutes int    // Start counts minutes from the beginning
	Needs          int    // the fewest minutes in which the part can be shown
	Text           string // Markdown, for the room: a lesson's question, instructions, points; may be empty
	Notes, Closing string // Markdown, for the speaker at the first slide and at the last; may be empty

	Lesson    catalog.Lesson // of a Lesson
	Runs      []Showing      // of a Lesson: the variants to show, in order
	Cover     string         // of a Lesson: replaces the Title, which may tell an answer, until the votes are over
	Java      bool           // of a Lesson: the plan has time for its Java
	Questions []Task         // of a Room or a Quiz
	Fixes     string         // of a Room: Markdown that answers [FixesTitle]
}

// FixesTitle heads the last slide of an exercise.
var FixesTitle = i18n.New("What would you change?", "该怎么改？")

// Fingers names a choice, counted from 1, by the way to vote for it. A bare number or letter
// would be mistaken for an answer or a client.
func Fingers(n int) i18n.Text {
	if n == 1 {
		return i18n.New("1 finger", "1 根手指")
	}
	return i18n.Sprintf("%d fingers", "%d 根手指", n)
}

// Showing is a variant with the steps to show.
type Showing struct {
	Variant   catalog.Variant
	Label     string // such as "Run 2"; the variant's name if no sentence describes it
	Recording *catalog.Recording
	// Stops are the steps that get a slide, in order. The run opens at the first.
	Stops []int
	// Asks are the questions for the room, in order. Each is asked at the step before its
	// Event, and its [catalog.AnswerStep] is one of the Stops.
	Asks []catalog.Prediction
}

// Halts returns the stops and the questions in the order in which "next" visits them.
func (s *Showing) Halts() []route.Halt { return route.Merge(s.Stops, s.Asks) }

// Task is a task of the room's exercise or of the quiz. Its picture stops at step
// Prediction.Event-1, and that of its answer at [catalog.AnswerStep].
type Task struct {
	Lesson     catalog.Lesson // its title may give the answer away
	Run        Showing
	Scene      string             // Markdown: who does what; empty if the room knows the lesson
	Setting    string             // Markdown: what is special about this run; may be empty
	Prediction catalog.Prediction // the text, the choices and the run's answer
	Why        string             // Markdown: explains the answer
}
