// Package catalog is the contract between the views and the course: the views read a [Content],
// and know nothing about how its lessons and runs are made.
package catalog

import (
	"slices"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Chapter is a group of lessons.
type Chapter struct {
	Title   string
	Lessons []Lesson
}

// Lesson is an entry of the list.
type Lesson struct {
	ID       string // such as redis/02-del-mis-delete
	Title    string
	Question string // what the learner should ask, in one line
	Summary  string // Markdown
	Variants []Variant
	// Tour is the lesson's route: the variants that make its point, in order. If it is empty,
	// the route leads through all variants.
	Tour []string
	// Messages opens the lesson as a message diagram, because the order of commands is its point.
	Messages bool
	// Level marks a lesson outside the course. Lists fold marked lessons away at first.
	Level Level
	// Act is the title of the part of the course that begins with this lesson; usually empty.
	Act string
	// Java shows the lesson's mistake and its cure with a Java library. It may be nil.
	Java *Java
}

// Level says when to take a lesson.
type Level uint8

// The levels.
const (
	Unmarked Level = iota // a lesson of the course, or a user's file
	More                  // needs the course, and the lessons of its level listed before it
	Advanced              // also needs those marked More
)

// LevelName returns the word that marks a level, or no text for [Unmarked].
func LevelName(l Level) i18n.Text {
	return map[Level]i18n.Text{More: i18n.New("more", "拓展"), Advanced: i18n.New("advanced", "进阶")}[l]
}

// Java is a lesson's mistake and its cure in Java.
type Java struct {
	Library       string // with its version, such as "Redisson 3.52.0"
	Mistake, Cure Snippet
	Other         []Snippet // what goes further, such as a second cure or mistake; often empty
}

// Snippet is about ten lines of source code.
type Snippet struct {
	Code    string       // without common indentation and without a final newline
	Caption Translations // one or two sentences of Markdown
	CodeIn  Translations // Code with translated comments; a missing language shows Code
	Guilty  []int        // the lines that cause a failure, from 0; empty if the code is right
}

// Variant is one way of running a lesson.
type Variant struct {
	Name    string
	Text    string // Markdown: how it differs from the others; may be empty
	Verdict Verdict
	Spoiler bool   // Text tells the outcome, so it is hidden as long as the verdict is
	Label   string // plain text that readers see in place of Name; may be empty
}

// Verdict is the outcome that a variant demonstrates.
type Verdict uint8

// The verdicts.
const (
	StaysRight Verdict = iota
	DataRight          // two clients believe that they hold the lock, and the data stay right
	GoesWrong
	Unexpected // it does not do what its file expects
	Unjudged   // the outcome is unknown
)

// Term is an entry of the glossary.
type Term struct {
	ID   string // the same in every language
	Name string
	Text string // Markdown
}

// Question is a step of the guide to "which lock when".
type Question struct {
	ID      string // the same in every language
	Title   string
	Text    string // Markdown
	Answers []Answer
}

// Answer leads to another question or, if Lesson is not empty, to a lesson.
type Answer struct {
	Text    string
	Next    string  // the ID of a question
	Lesson  string  // the ID of a lesson
	Variant string  // empty for the lesson's first
	At      string  // a time or the name of a mark; empty for the beginning
	Changes *Change // nil for the variant as it is
}

// Recording is a lesson that has been run. It is not changed once Open has returned it.
type Recording struct {
	Trace *trace.Trace
	Texts map[i18n.Lang]Explanations
	// Mistake is nil unless the run's lock is a plain lock with a mistake.
	Mistake *Mistake
	// Plans holds each client's script as one line, by the client's name. It may be nil.
	Plans map[string]string
	// Used lists the variables that the scripts use. It may be nil.
	Used []string
	// Aliases holds what a user's file calls the clients A and B of its puzzle. It may be nil.
	Aliases map[string]string
	// Params holds the run's parameters by name, without their defaults. It is nil if they are unknown.
	Params map[string]string
	Focus  Focus
}

// Mistake is the difference between a wrong lock and the file that it was made from. Outside the
// edits, the two files differ only in their opening and closing comments.
type Mistake struct {
	Right, Wrong string // as [Library.Source] takes them
	Edits        []Edit // from top to bottom
}

// Edit says which lines of the wrong file replace which lines of the right one.
type Edit struct{ Right, Wrong Lines }

// Lines is a part of a file. First counts from 1. If Count is 0, the part is the gap before First.
type Lines struct{ First, Count int }

// TextIn returns the explanations of a run in lang, or in English if it has none in lang.
func TextIn(r *Recording, lang i18n.Lang) Explanations {
	if t, ok := r.Texts[lang]; ok {
		return t
	}
	return r.Texts[i18n.English]
}

// Explanations holds the explanations of a run in one language.
type Explanations struct {
	Lesson     string               // the whole lesson, Markdown
	Summary    string               // the points to remember, Markdown
	Narration  map[string]Narration // by the name of a mark
	Invariants map[string]string    // by name, what each invariant demands; it follows "Rule broken:"
	// Notice is plain text that every picture of the run must show, such as that a changed
	// run uses the production lock. It is usually empty.
	Notice string
	// Predictions are the run's questions in the order of their steps, three at most.
	Predictions []Prediction
}

// Narration is the explanation shown from one mark until the next.
type Narration struct {
	Title string // may be empty
	Body  string // Markdown
	Aside bool   // the route passes the mark; it is shown to a reader who goes there
	// OmitsRequest leaves out the raw request of the mark's step, because Body is not about it.
	OmitsRequest bool
}

// OmitsRequest reports whether the narration of a step with these marks goes without the step's raw request.
func OmitsRequest(r *Recording, marks []trace.Mark) bool {
	narration := TextIn(r, i18n.English).Narration
	return slices.ContainsFunc(marks, func(m trace.Mark) bool { return narration[m.Name].OmitsRequest })
}

// IsSkipped reports whether the route passes a step that has these marks.
func IsSkipped(r *Recording, marks []trace.Mark) bool {
	narration := TextIn(r, i18n.English).Narration
	return len(marks) > 0 && !slices.ContainsFunc(marks, func(m trace.Mark) bool { return !narration[m.Name].Aside })
}
