package runview

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
)

// Run is a recording prepared for drawing. Drawing fills its caches, so only one
// goroutine may use it at a time.
type Run struct {
	*catalog.Recording
	Timeline *timeline.Timeline

	steps   []stepInfo // by step
	stepsOf [][]int    // each actor's steps, ascending
	sources map[string]sourceFile

	plan       *lanePlan  // cache of planFor
	difference difference // cache of compare
	searched   []string   // cache of stepTexts
	searchedIn i18n.Lang
}

// NewRun prepares a recording and reads the files that its steps point to. The code
// pane shows an error of readSource instead of the file.
func NewRun(rec *catalog.Recording, readSource func(file string) (string, error)) *Run {
	r := &Run{Recording: rec, Timeline: timeline.New(rec.Trace), sources: map[string]sourceFile{}}
	r.index()
	rec.Trace.At(0) // builds the checkpoints while loading; the first frame would block the keys
	for step := 1; step <= rec.Trace.Len(); step++ {
		name := rec.Trace.Event(step).Source.File
		if _, known := r.sources[name]; !known && name != "" {
			text, err := readSource(name)
			r.sources[name] = newSourceFile(name, text, err)
		}
	}
	return r
}

// Text returns the run's explanations in lang, falling back to English.
func (r *Run) Text(lang i18n.Lang) catalog.Text { return catalog.TextIn(r.Recording, lang) }
