package catalog

import (
	"context"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
)

// Practice is a library with exercises: locks with a defect, for the learner to fix.
type Practice interface {
	// Exercises lists the exercises, easiest first.
	Exercises(lang i18n.Lang) []Exercise
	// StartExercise writes an exercise into its folder. It never overwrites anything.
	// The warning, usually empty, names what is missing in order to check the exercise.
	StartExercise(ctx context.Context, number int, lang i18n.Lang) (warning string, err error)
}

// Exercise is an entry of the list of exercises.
type Exercise struct {
	Number       int // from 1
	Title, Store string
	Symptom      string   // Markdown
	Lesson       string   // the ID of the lesson that explains it
	Folder       string   // where it is written, as an absolute path
	Started      bool     // the folder holds this exercise already
	Commands     []string // what to type once it is written
}
