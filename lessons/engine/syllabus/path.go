package syllabus

import (
	"slices"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/manifest"
)

// Act is a part of the course.
type Act struct {
	title   i18n.Text
	Lessons []string // IDs, in order
}

// Acts returns the parts of the course, in order.
func Acts() []Act {
	var acts []Act
	for _, act := range manifest.ByLevel().Course {
		acts = append(acts, Act{act.Title, slices.Clone(act.Lessons)})
	}
	return acts
}

// Path returns the IDs of the course's lessons, in order.
func Path() (ids []string) { return manifest.Course() }

// Title returns the act's title, or "" for an unknown language.
func (a Act) Title(lang Lang) string { return ifKnown(lang, a.title) }
