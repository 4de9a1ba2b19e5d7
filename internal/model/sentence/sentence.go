// Package sentence words the steps of a run for readers, where a lesson has no narration.
package sentence

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
)

// Of says what happens in a step, from 1 to tl.Len(), and what follows from it. A phrase that
// is not nil translates the run's own words; see [catalog.Text].
func Of(tl *timeline.Timeline, step int, lang i18n.Lang, phrase func(string) string) string {
	e := tl.Trace.Event(step)
	if phrase != nil {
		return phrase(e.Text)
	}
	return e.Fact.Or(e.Text).ForReaders().In(string(lang))
}
