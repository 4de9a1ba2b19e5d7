// Package list is the screen on which the user filters and chooses lessons.
package list

import (
	"github.com/lockstep-sim/lockstep/tui/internal/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/match"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

// List shows the lessons by chapter, with a preview of the chosen one.
type List struct {
	app     *screen.App
	keys    []screen.Key
	entries []entry // after filtering
	chosen  string  // a lesson's ID, so the choice survives a new filter or language
	filter  screen.Prompt
}

// entry is a line of the list: a lesson, a heading or a blank line.
type entry struct {
	chapter string // the title of a chapter
	inTexts bool   // the heading of the lessons that match only in their text
	lesson  catalog.Lesson
}

func (e *entry) isLesson() bool { return e.lesson.ID != "" }

func (e *entry) isTitle() bool { return e.chapter != "" || e.inTexts }

// New returns the list with the given lesson chosen, or the first if that is unknown.
func New(app *screen.App, chosen string) *List {
	l := &List{app: app, chosen: chosen}
	l.keys = l.declareKeys()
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
	var telling []catalog.Lesson
	for _, c := range l.app.Contents {
		var titled []catalog.Lesson
		for _, lesson := range c.Lessons {
			name := lesson.ID + " " + lesson.Title + " " + c.Title
			switch {
			case match.All(match.Normalize(name), words):
				titled = append(titled, lesson)
			case match.All(match.Normalize(name+" "+lesson.Question+" "+lesson.Summary+" "+fullText(lesson)), words):
				telling = append(telling, lesson)
			}
		}
		l.add(entry{chapter: c.Title}, titled)
	}
	l.add(entry{inTexts: true}, telling)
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
		l.entries = append(l.entries, entry{lesson: lesson})
	}
}

// index returns the chosen lesson's entry, or -1.
func (l *List) index() int {
	for i := range l.entries {
		if l.entries[i].isLesson() && l.entries[i].lesson.ID == l.chosen {
			return i
		}
	}
	return -1
}

// count returns the number of lessons that pass the filter.
func (l *List) count() int {
	n := 0
	for i := range l.entries {
		if l.entries[i].isLesson() {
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
		if e := &l.entries[i]; e.isLesson() {
			if e.lesson.ID == l.chosen {
				at = len(ids)
			}
			ids = append(ids, e.lesson.ID)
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
		if l.entries[i].isLesson() && l.entries[i-1].isTitle() && i != at {
			l.chosen = l.entries[i].lesson.ID
			return
		}
	}
}
