package screen

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
)

// unlister is a library that can open more than its chapters list.
type unlister interface {
	Unlisted(id string, lang i18n.Lang) (catalog.Lesson, bool)
}

// Entry returns the entry of anything that the library can open, in the current language.
func (a *App) Entry(id string) catalog.Lesson {
	if lib, ok := a.Library.(unlister); ok {
		if entry, ok := lib.Unlisted(id, a.Lang); ok {
			return entry
		}
	}
	return a.Contents.Find(id)
}
