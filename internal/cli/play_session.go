package cli

import (
	"context"
	"errors"
	"sync"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/web/page"
	"github.com/lockstep-sim/lockstep/tui"
)

// fullLibrary has every interface that the terminal looks for in the library of lessons.
type fullLibrary interface {
	catalog.Library
	catalog.Course
	catalog.Timed
	catalog.Finder
	catalog.Lab
	catalog.Tutor
	catalog.Approaches
	catalog.Files
	catalog.Reloader
	catalog.RealRuns
	catalog.Suggester
	Unlisted(id string, lang i18n.Lang) (catalog.Lesson, bool)
}

// sessionLibrary adds the browser, the exercises and the trainings to a library, for one session in the terminal.
type sessionLibrary struct {
	fullLibrary
	*sessionBrowser
	*sessionPractice
	sessionTrainings
}

var (
	_ catalog.Browser  = sessionLibrary{}
	_ catalog.Practice = sessionLibrary{}
)

// showSession opens the terminal interface on a source's library. Afterwards it stops the
// pages, and repeats how to begin a new exercise, since the screen that said so is gone.
func (a *app) showSession(ctx context.Context, src page.Source, opts tui.Options) error {
	lib := src.Library.(fullLibrary)
	d := sessionLibrary{lib, &sessionBrowser{source: src}, &sessionPractice{}, sessionTrainings{}}
	d.list = sync.OnceValue(func() map[i18n.Lang][]catalog.Exercise { return exercisesByLang(lib) })
	err := errors.Join(a.show(ctx, d, opts), d.stopServing())
	if text := d.nextSteps(); text != "" && err == nil {
		return a.printf("%s", text)
	}
	return err
}
