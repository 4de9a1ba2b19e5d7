package site

import (
	"github.com/lockstep-sim/lockstep/internal/course/library"
	"github.com/lockstep-sim/lockstep/internal/extras/practice"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/drill"
	"github.com/lockstep-sim/lockstep/lessons"
)

// These documents follow the course. They are not in the top bar.
const (
	score     = "score" // the board; released links use this name
	exercises = "exercises"
)

// act is a part of the course.
type act struct {
	Title string
	Stops []courseLesson
}

// courseLesson is a lesson of the course or of another path; see js/course.js.
type courseLesson struct {
	ID, Href, Title string
	Number          int // from 1
}

// Acts returns the course.
func (d document) Acts() (acts []act) {
	number := 1
	for _, a := range lessons.Acts() {
		acts = append(acts, act{a.Title(d.Lang), d.stops(a.Lessons, number)})
		number += len(a.Lessons)
	}
	return acts
}

// stops numbers some lessons of a path.
func (d document) stops(ids []string, first int) (stops []courseLesson) {
	for i, id := range ids {
		l, _ := d.site.embedded(id).Lesson(d.Lang)
		stops = append(stops, courseLesson{id, coursePath(id) + d.fragment(), l.Title, first + i})
	}
	return stops
}

// Board returns the results of the course's attacks.
func (d document) Board() (catalog.Board, error) { return d.site.lib.Board() }

// Exercises returns the exercises in code, easiest first.
func (d document) Exercises() []practice.Exercise { return practice.Exercises(d.Lang) }

// AskedNext returns the lessons that interviewers ask about after the course.
func (d document) AskedNext() chapter {
	c := chapter{Title: drill.AlsoAsked.In(d.Lang)}
	for _, id := range d.site.lib.AskedNext() {
		l, _ := d.site.embedded(id).Lesson(d.Lang)
		c.Lessons = append(c.Lessons, entry{Href: d.Run(id, "", ""), Label: library.ShortID(id), Title: l.Title})
	}
	return c
}

// level is the lessons with one mark, by chapter.
type level struct {
	Name     string // a key of words
	Count    int
	Chapters []chapter
}

type chapter struct {
	Title   string
	Lessons []entry
}

// Levels returns the lessons outside the course.
func (d document) Levels() []level {
	return []level{d.level("more", catalog.More), d.level("advanced", catalog.Advanced)}
}

func (d document) level(name string, mark catalog.Level) level {
	lv := level{Name: name}
	for _, c := range d.site.lib.Chapters(d.Lang) {
		var entries []entry
		for _, l := range c.Lessons {
			if l.Level == mark {
				entries = append(entries, entry{
					Href:  d.Run(l.ID, "", ""),
					Label: library.ShortID(l.ID),
					Title: l.Title,
					Text:  l.Question,
					ID:    l.ID,
				})
			}
		}
		if len(entries) > 0 {
			lv.Chapters, lv.Count = append(lv.Chapters, chapter{c.Title, entries}), lv.Count+len(entries)
		}
	}
	return lv
}
