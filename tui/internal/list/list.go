// Package list is the screen on which the user filters and chooses lessons.
package list

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/match"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// List shows the path and then all lessons by chapter, with a preview of the chosen one.
type List struct {
	app      *screen.App
	keys     []screen.Key
	entries  []entry // after filtering
	chosen   string  // an entry's key, so the choice survives a new filter or language
	scroll   int     // the first entry shown
	filter   screen.Prompt
	studying string // the unfinished lesson that is open above the list
}

// entry is a line of the list: a lesson, an offer, a heading or a blank line.
type entry struct {
	key     string // empty if the line cannot be chosen; for a lesson in its chapter, the ID
	lesson  catalog.Lesson
	number  int // the lesson's position on the path, from 1
	offer   *offer
	heading string
	members []string // the IDs of the lessons below a heading that counts them
}

// New returns the list with the given lesson chosen. An empty ID chooses the next lesson
// to take, and an unknown one the first.
func New(app *screen.App, id string) *List {
	l := &List{app: app}
	l.keys = l.declareKeys()
	l.study(id)
	if next, ok := app.NextLesson(""); id == "" && ok {
		id = next.ID
	}
	l.choose(id)
	l.apply()
	return l
}

// Translate implements [screen.Translator].
func (l *List) Translate() { l.apply() }

// apply rebuilds the entries: title matches by chapter, then matches in the text. If the
// chosen lesson is filtered out, it chooses the first one.
func (l *List) apply() {
	words := match.Words(l.filter.Value())
	l.entries = nil
	if len(words) == 0 {
		l.addStart()
	}
	var inText []catalog.Lesson
	for _, c := range l.app.Contents {
		var inTitle []catalog.Lesson
		for _, lesson := range c.Lessons {
			name := lesson.ID + " " + lesson.Title + " " + c.Title
			switch {
			case len(words) == 0, match.All(match.Normalize(name), words):
				inTitle = append(inTitle, lesson)
			case match.All(match.Normalize(name+" "+lesson.Question+" "+lesson.Summary+" "+fullText(lesson)), words):
				inText = append(inText, lesson)
			}
		}
		l.add(entry{heading: c.Title}, inTitle)
	}
	l.add(entry{heading: txt.InTexts.In(l.app.Lang)}, inText)
	if l.index() < 0 {
		l.move(0)
	}
}

func fullText(l catalog.Lesson) string {
	if l.Text == nil {
		return ""
	}
	return l.Text()
}

// add appends lessons below a heading, unless there are none.
func (l *List) add(heading entry, lessons []catalog.Lesson) {
	if len(lessons) == 0 {
		return
	}
	if len(l.entries) > 0 {
		l.entries = append(l.entries, entry{})
	}
	l.entries = append(l.entries, heading)
	for _, lesson := range lessons {
		l.entries = append(l.entries, entry{key: lesson.ID, lesson: lesson})
	}
}

// index returns the chosen lesson's entry, or -1.
func (l *List) index() int {
	return slices.IndexFunc(l.entries, func(e entry) bool { return e.key != "" && e.key == l.chosen })
}

// count returns the number of lessons that pass the filter.
func (l *List) count() int {
	n := 0
	for i := range l.entries {
		if e := &l.entries[i]; e.key != "" && e.key == e.lesson.ID {
			n++
		}
	}
	return n
}

// move moves the choice by a number of lessons and stops at either end.
func (l *List) move(by int) {
	var ids []string
	at := 0
	for i := range l.entries {
		if e := &l.entries[i]; e.key != "" {
			if e.key == l.chosen {
				at = len(ids)
			}
			ids = append(ids, e.key)
		}
	}
	if len(ids) > 0 {
		l.chosen = ids[max(0, min(at+by, len(ids)-1))]
	}
}

// moveChapter chooses the nearest first lesson of a chapter in a direction.
func (l *List) moveChapter(direction int) {
	at := l.index()
	for i := at + direction; i > 0 && i < len(l.entries); i += direction {
		if l.entries[i-1].heading != "" {
			l.chosen = l.entries[i].key
			return
		}
	}
}
