// Package learner records what the user has answered, tried and been shown in one lesson. It decides
// which answers count, and writes that to the progress file.
package learner

import (
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/layout"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/tui/internal/player/cursor"
	"github.com/lockstep-sim/lockstep/tui/internal/player/runs"
	"github.com/lockstep-sim/lockstep/tui/internal/player/variants"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

// Record is what the user has done during one visit to a lesson.
type Record struct {
	app      *screen.App
	loader   *runs.Loader
	variants *variants.Set
	cursor   *cursor.Cursor
	skips    *Skips

	answers map[questionID]int // the index of a choice, or runscreen.Skipped
	first   map[questionID]int // the choices that count

	visited     map[int]bool // the positions of the attack's dial
	tried       map[int]bool // the patches
	attackShown bool         // a screen has given the winning attack away
	patchShown  bool         // the right patch is known, or an earlier choice stands, so no choice counts
	patched     bool         // the user has chosen a patch unaided
	patchRight  bool         // that was the right one

	taught   map[route.ID]layout.Kind // the sign that each screen has explained, so that going back finds it again
	underWay bool                     // the user has been past the beginning
}

// New returns the record of a new visit. A duel's answers that were shown on an earlier visit count only if
// the user had already answered, and may now win again or, after finishing the lesson, correct a choice.
func New(app *screen.App, loader *runs.Loader, variants *variants.Set, cursor *cursor.Cursor, skips *Skips) *Record {
	id := variants.LessonID()
	before := app.Progress.Lesson(id)
	patchShown := app.Progress.Shown(id, catalog.PatchPhase)
	if before.Answers[catalog.PatchPhase] != "" {
		patchShown = !before.Done
	}
	return &Record{
		app: app, loader: loader, variants: variants, cursor: cursor, skips: skips,
		answers: map[questionID]int{}, first: map[questionID]int{},
		visited: map[int]bool{0: true}, tried: map[int]bool{}, taught: map[route.ID]layout.Kind{},
		attackShown: app.Progress.Shown(id, catalog.AttackPhase) && !before.Broke,
		patchShown:  patchShown,
	}
}

// ForgetRuns drops whatever refers to a step, after the lesson's file has changed.
func (r *Record) ForgetRuns() {
	clear(r.answers)
	clear(r.first)
	clear(r.taught)
}

// Finish records that the user has seen the variant to its end.
func (r *Record) Finish() {
	if !r.cursor.Changed() {
		r.app.Progress.Finish(r.variants.Lesson(), r.cursor.Variant())
		r.settle(r.isUnasked)
	}
}

// HidesVerdict reports whether a variant's sign would give the answers away.
func (r *Record) HidesVerdict(variant string) bool {
	v, ok := catalog.FindVariant(r.variants.Lesson(), variant)
	judged := ok && v.Verdict != catalog.Unexpected && v.Verdict != catalog.Unjudged
	return judged && r.Asks() && !r.app.Progress.Seen(r.variants.LessonID(), variant)
}
