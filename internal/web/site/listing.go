package site

import (
	"sync"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/course/library"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
)

// cachedLibrary is the embedded library with a cache of its chapters. Listing them parses every
// lesson, which takes longer than building a page.
type cachedLibrary struct {
	*library.Library
	mu       sync.Mutex
	chapters map[i18n.Lang][]catalog.Chapter
}

func newCachedLibrary() *cachedLibrary {
	return &cachedLibrary{Library: library.New(nil), chapters: map[i18n.Lang][]catalog.Chapter{}}
}

// Chapters implements [catalog.Library]. Callers must not modify the result.
func (l *cachedLibrary) Chapters(lang i18n.Lang) []catalog.Chapter {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.chapters[lang] == nil {
		l.chapters[lang] = l.Library.Chapters(lang)
	}
	return l.chapters[lang]
}
