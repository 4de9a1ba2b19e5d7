package catalog

import "github.com/lockstep-sim/lockstep/base/i18n"

// Real is a lesson's story as recorded with the real library that the lesson imitates.
type Real struct {
	ID, Lesson       string // of the recorded runs, which no chapter lists, and of the lesson
	Library, Version string // such as Redisson and 4.9.0
}

// Offer returns the words that lead from the lesson to the recorded runs.
func (r Real) Offer() i18n.Text {
	return i18n.Sprintf("The same with real %s %s (a recording)", "换成真实的 %s %s 再看一遍（实录）", r.Library, r.Version)
}

// RealOf returns the recorded runs that repeat a lesson, if the library has any.
func RealOf(lib Library, lesson string) (Real, bool) {
	if r, ok := lib.Real(lesson); ok && r.Lesson == lesson {
		return r, true
	}
	return Real{}, false
}
