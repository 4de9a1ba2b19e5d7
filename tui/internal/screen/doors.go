package screen

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/model/catalog"
)

// HasExercise reports whether the library has an exercise on a lesson.
func (a *App) HasExercise(lessonID string) bool {
	lib, ok := a.Library.(catalog.Practice)
	return ok && a.OpenExercises != nil &&
		slices.ContainsFunc(lib.Exercises(a.Lang), func(e catalog.Exercise) bool { return e.Lesson == lessonID })
}
