package home

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/match"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// List shows all lessons by chapter, with a preview of the chosen one.
type List struct {
	app       *screen.App
	keys      []screen.Key
	entries   []listEntry     // after filtering
	chosen    string          // an entry's ID, so the choice survives a new filter or language
	onlyMatch string          // the one lesson that the library finds, as for a number such as redis/2
	unfolded  map[string]bool // by the ID of a fold
	scroll    int             // the first entry shown
	filter    screen.Prompt
	searching bool // the list was opened for a search, and closes with it
}

// listEntry is a line of the list: a lesson, a fold, a heading or a blank line.
type listEntry struct {
	lesson  catalog.Lesson
	fold    *fold
	heading string
}

// id returns "" if the line cannot be chosen.
func (e *listEntry) id() string {
	if e.fold != nil {
		return e.fold.id
	}
	return e.lesson.ID
}

// emptyFilter has room for a pasted error message.
var emptyFilter = screen.Prompt{Limit: 1000}

// NewList returns the list with the given lesson chosen. An empty ID chooses the next lesson
// to take, and an unknown one the first.
func NewList(app *screen.App, id string) *List {
	l := &List{app: app, chosen: id, unfolded: map[string]bool{}, filter: emptyFilter}
	l.keys = l.declareKeys()
	if next, ok := app.NextLesson(""); id == "" && ok {
		l.chosen = next.ID
	}
	l.apply()
	return l
}

// newSearch returns the list with the prompt of its filter open.
func newSearch(app *screen.App) *List {
	l := NewList(app, "")
	l.filter.Active, l.searching = true, true
	return l
}

// Refit implements [screen.Refitter].
func (l *List) Refit() { l.scroll = l.firstEntry(l.layout().list.H) }

func (l *List) open() {
	if f := l.entries[l.index()].fold; f != nil {
		l.toggle(f)
		return
	}
	link, _ := l.app.Resume(l.entries[l.index()].lesson)
	l.app.Open(link)
}

// Translate implements [screen.Translator].
func (l *List) Translate() { l.apply() }

// apply rebuilds the entries. A filter ignores the folds. If the chosen lesson is filtered out,
// apply chooses the first one.
func (l *List) apply() {
	l.entries, l.onlyMatch = nil, ""
	if words := match.Words(l.filter.Value()); len(words) > 0 {
		l.addMatches(words)
	} else {
		for i, c := range l.app.Contents {
			l.addChapter(i, c)
		}
	}
	if l.index() < 0 {
		l.move(0)
	}
}

// addMatches appends the matches in titles by chapter, then the other matches in texts.
func (l *List) addMatches(words []string) {
	shown := map[string]bool{}
	for _, c := range l.app.Contents {
		var inTitle []catalog.Lesson
		for _, lesson := range c.Lessons {
			if match.All(match.Normalize(lesson.ID+" "+lesson.Title+" "+c.Title), words) {
				inTitle, shown[lesson.ID] = append(inTitle, lesson), true
			}
		}
		l.add(c.Title, inTitle)
	}
	inText := slices.DeleteFunc(l.findInTexts(words), func(lesson catalog.Lesson) bool { return shown[lesson.ID] })
	l.add(txt.InTexts.In(l.app.Lang), inText)
}

// findInTexts returns the lessons that the library ranks for the filter, or else those with all the words.
// It notes if the library finds only one.
func (l *List) findInTexts(words []string) (found []catalog.Lesson) {
	if finder, ok := l.app.Library.(catalog.Finder); ok {
		found = slicex.Map(finder.Find(l.filter.Value()), l.app.Contents.Find)
		if len(found) == 1 {
			l.onlyMatch = found[0].ID
		}
		return found
	}
	for _, c := range l.app.Contents {
		for _, lesson := range c.Lessons {
			texts := []string{lesson.ID, lesson.Title, c.Title, lesson.Question, lesson.Summary}
			if lesson.Text != nil {
				texts = append(texts, lesson.Text())
			}
			if match.All(match.Normalize(strings.Join(texts, " ")), words) {
				found = append(found, lesson)
			}
		}
	}
	return found
}

// add appends lessons below a heading, unless there are none.
func (l *List) add(heading string, lessons []catalog.Lesson) {
	if len(lessons) > 0 {
		l.addHeading(heading)
		l.addLessons(lessons)
	}
}

// addHeading appends a heading, after a blank line unless it is the first.
func (l *List) addHeading(heading string) {
	if len(l.entries) > 0 {
		l.entries = append(l.entries, listEntry{})
	}
	l.entries = append(l.entries, listEntry{heading: heading})
}

func (l *List) addLessons(lessons []catalog.Lesson) {
	for _, lesson := range lessons {
		l.entries = append(l.entries, listEntry{lesson: lesson})
	}
}

// index returns the chosen entry, or -1.
func (l *List) index() int {
	return slices.IndexFunc(l.entries, func(e listEntry) bool { return e.id() != "" && e.id() == l.chosen })
}

// lessonID returns the chosen lesson, or "" if there is none.
func (l *List) lessonID() string {
	if i := l.index(); i >= 0 {
		return l.entries[i].lesson.ID
	}
	return ""
}

// count returns the number of lessons that pass the filter, folded or not.
func (l *List) count() int {
	n := 0
	for i := range l.entries {
		switch e := &l.entries[i]; {
		case e.lesson.ID != "":
			n++
		case e.fold != nil && !l.unfolded[e.fold.id]:
			n += len(e.fold.lessons)
		}
	}
	return n
}

// move moves the choice by a number of lessons or folds and stops at either end.
func (l *List) move(by int) {
	ids := slicex.Map(l.entries, func(e listEntry) string { return e.id() })
	ids = slices.DeleteFunc(ids, func(id string) bool { return id == "" })
	if at := max(slices.Index(ids, l.chosen), 0); len(ids) > 0 {
		l.chosen = ids[max(0, min(at+by, len(ids)-1))]
	}
}

// moveChapter chooses the nearest first lesson of a chapter in a direction.
func (l *List) moveChapter(direction int) {
	at := l.index()
	for i := at + direction; i > 0 && i < len(l.entries); i += direction {
		if l.entries[i-1].heading != "" {
			l.chosen = l.entries[i].id()
			return
		}
	}
}
