package duel

import (
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/route"
)

// ChoosePatch scores the choice of a patch, from 0. Only the first choice counts, and only if the user has never
// been past the patches. The first choice of a later visit can correct a wrong one.
func (d *State) ChoosePatch(patch int) {
	id := d.variants.LessonID()
	lesson := d.variants.Progress().Lesson(id)
	_, answered := lesson.Answers[catalog.PatchAnswer]
	known := lesson.Done || d.variants.Progress().Shown(id, catalog.PatchPhase)
	if !d.pastChoice && !d.presenting() && (answered || !known) {
		d.variants.Progress().Answer(id, catalog.PatchAnswer, d.duel().Patches[patch].Right)
	}
}

// notePastChoice records that a screen follows the choice of a patch, and so gives its answer away.
func (d *State) notePastChoice(s *route.Screen) {
	testsPatch := s.Phase == catalog.PatchPhase && s.Kind != route.KindPatches
	if testsPatch || d.variants.IsAfter(s, catalog.PatchPhase) {
		d.pastChoice = true
		d.variants.Progress().SetShown(d.variants.LessonID(), catalog.PatchPhase)
	}
}
