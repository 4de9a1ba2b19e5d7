package syllabus

import (
	"slices"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/manifest"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

// LevelOf returns a lesson's level. A lesson of the course and an unknown ID are [catalog.Unmarked].
func LevelOf(id string) catalog.Level {
	switch levels := manifest.ByLevel(); {
	case slices.Contains(levels.More, id):
		return catalog.More
	case slices.Contains(levels.Advanced, id):
		return catalog.Advanced
	}
	return catalog.Unmarked
}

// Place words a lesson's level: "course 3/7", "course, part 2", "more" or "advanced". It returns "" for an unknown ID.
func Place(id string, lang Lang) string {
	if first := Acts()[0].Lessons; slices.Contains(first, id) {
		return i18n.New("course %d/%d", "入门 %d/%d").Format(lang, slices.Index(first, id)+1, len(first))
	}
	if slices.Contains(Path(), id) {
		return i18n.New("course, part 2", "入门下篇").In(lang)
	}
	return catalog.LevelName(LevelOf(id)).In(lang)
}
