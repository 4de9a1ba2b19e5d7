// Package training reads the plan of a training and runs its lessons. The result is a
// [Training], which the terminal presents and from which the deck and the papers are made.
package training

import "github.com/lockstep-sim/lockstep/internal/model/agenda"

// The types of a training; see package agenda.
type (
	Training = agenda.Training
	Part     = agenda.Part
	Kind     = agenda.Kind
	Showing  = agenda.Showing
	Task     = agenda.Task
)

// The kinds of part.
const (
	Lesson = agenda.Lesson
	Room   = agenda.Room
	Quiz   = agenda.Quiz
	Talk   = agenda.Talk
	Legend = agenda.Legend
)
