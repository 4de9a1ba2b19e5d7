// Package agenda describes a workshop or an interview as the terminal and the pages show it. Package
// lessons/engine/course/planner builds both from a plan.
package agenda

import (
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/route"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline"
)

// Training is a plan, resolved and run, in one language.
type Training struct {
	Title   string // plain text
	Lang    i18n.Lang
	Minutes int    // the sum of the parts
	Notes   string // Markdown, for the speaker while the title shows
	Parts   []Part
	// Setup and LabSheet are the Markdown of the note to send before a [Lab], and of its sheet. Without one they are empty.
	Setup, LabSheet string
	// Notices warn of what may surprise the plan's author, such as a slide with too much code.
	Notices []string
	// NoBrowser keeps the last slide from naming lockstep web, for a program that lacks it.
	NoBrowser bool
}

// Kind says what happens in a part.
type Kind uint8

// The kinds of part.
const (
	Lesson Kind = iota // a lesson or an own scenario, shown run by run
	Room               // an exercise without laptops: Text, all pictures, a vote and an answer for each
	Quiz               // each question, then its answer
	Talk               // a heading with Text: an opening, a discussion, a break
	Legend             // how to read the pictures; each view adds its own signs to Text
	Lab                // pairs write a lock on their laptops
	Game               // the room calls the moves of a puzzle
)

// Part is a line of the agenda.
type Part struct {
	Kind           Kind
	Title          string   // plain text
	Start, Minutes int      // Start counts minutes from the beginning
	Needs          int      // the fewest minutes in which the part can be shown
	Text           string   // Markdown, for the room: a lesson's question, instructions, points; may be empty
	Notes, Closing string   // Markdown, for the speaker at the first slide and at the last; may be empty
	Further        []string // Markdown, for the speaker at the second slide and at each after it

	Lesson    catalog.Lesson // of a Lesson
	Runs      []Showing      // of a Lesson: the variants to show, in order; of a Legend: an example
	Cover     string         // of a Lesson: its heading until the votes are over; the Title, unless that may tell an answer
	Java      bool           // of a Lesson: the plan has time for its Java
	JavaNotes [2]string      // of a Lesson: Markdown, for the speaker at the mistake and at the cure; may be empty
	Duel      *Duel          // of a Lesson, or nil: it replaces the stops of the Runs
	Compares  bool           // of a Lesson with a Duel: the ending of the Runs follows that
	Excerpt   bool           // of a Lesson: one of its several narrated variants, without the ending and the points
	Questions []Task         // of a Room or a Quiz
	Puzzle    *Puzzle        // of a Game, or of a Lesson whose Duel has a board
	Solutions []Solution     // of a Room, a Lab, a Game or a user's Duel: its last slides
}

// Solution is a slide of text that follows the room's own work.
type Solution struct {
	Title string // plain text
	Text  string // Markdown
}

// NotesAt returns the Markdown for the speaker at one of the part's slides, counted from 0.
// The last slide also gets the notes that are left over.
func (p *Part) NotesAt(slide int, last bool) string {
	notes := append([]string{p.Notes}, p.Further...)
	from, to := min(slide, len(notes)), min(slide+1, len(notes))
	if last {
		notes, to = append(notes, p.Closing), len(notes)+1
	}
	return strings.TrimSpace(strings.Join(notes[from:to], "\n\n"))
}

// Narration returns the Markdown of the marks at a step, or "". Step 0 has the run's introduction.
func Narration(tl *timeline.Timeline, texts catalog.Explanations, step int) string {
	if step == 0 {
		return texts.Narration["start"].Body
	}
	var all []string
	for _, m := range tl.MarksOn(step) {
		if body := texts.Narration[m.Name].Body; body != "" {
			all = append(all, body)
		}
	}
	return strings.Join(all, "\n\n")
}

// HasBlocks reports whether a slide's Markdown has fenced code or a table.
func HasBlocks(markdown string) bool {
	return strings.Contains("\n"+markdown, "\n```") || strings.Contains("\n"+markdown, "\n|")
}

// RoomChose takes the letter and the text of a wrong choice. It precedes the answer to a question.
var RoomChose = i18n.New("You chose %s) %s", "大家选的是 %s) %s")

// Letter names a choice of a vote, counted from 0. A capital letter would be mistaken for a client.
func Letter(choice int) string { return string(rune('a' + choice)) }

// Showing is a variant with the steps to show.
type Showing struct {
	Variant   catalog.Variant
	Label     string // such as "Run 2"; the variant's name if no sentence describes it
	Recording *catalog.Recording
	// Steps is Markdown with the clients' steps as code, or empty for a lesson. Opening marks in them what has
	// changed since the part's first run, and replaces this run's first picture.
	Steps, Opening string
	// Fix is Markdown that says what to change if the run goes wrong. It may be empty.
	Fix string
	// OnServer means that its SQL has run on a real database.
	OnServer bool
	// Cause is zero for a lesson, and for a run that goes well or shows no cause.
	Cause Cause
	// Stops are the steps that get a slide, in order. The run opens at the first.
	Stops []int
	// Asks are the questions for the room, in order. Each is asked at the step before its
	// Event, and its [catalog.AnswerStep] is one of the Stops.
	Asks []catalog.Prediction
}

// Cause explains the failure of a user's scenario. Step leads to it, as the end of a lease does, or is 0.
type Cause struct {
	Step int
	Text string // Markdown: why the run fails
}

// Waypoints returns the stops and the questions in the order in which "next" visits them.
func (s *Showing) Waypoints() []route.Waypoint { return route.Merge(s.Stops, s.Asks) }

// Task is a task of the room's exercise or of the quiz. Its picture stops at step
// Prediction.Event-1, and that of its answer at [catalog.AnswerStep].
type Task struct {
	Lesson     catalog.Lesson     // its title may give the answer away
	Run        Showing            // without a Recording if the question has no picture
	Scene      string             // Markdown: who does what; empty if the room knows the lesson
	Setting    string             // Markdown: what is special about this run; may be empty
	Prediction catalog.Prediction // the text, the choices and the run's answer
	Why        string             // Markdown: explains the answer
	Notes      string             // Markdown, for the speaker at the answer; may be empty
}
