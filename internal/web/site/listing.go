package site

import (
	"sync"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/course/library"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
)

// listed is the embedded library with its chapters kept. Listing them parses every
// lesson, which takes longer than building a page.
type listed struct {
	*library.Library
	mu       sync.Mutex
	chapters map[i18n.Lang][]catalog.Chapter
}

func newListed() *listed {
	return &listed{Library: library.New(nil), chapters: map[i18n.Lang][]catalog.Chapter{}}
}

// Chapters implements [catalog.Library]. Callers must not modify the result.
func (l *listed) Chapters(lang i18n.Lang) []catalog.Chapter {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.chapters[lang] == nil {
		l.chapters[lang] = l.Library.Chapters(lang)
	}
	return l.chapters[lang]
}
