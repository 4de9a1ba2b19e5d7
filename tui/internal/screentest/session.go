package screentest

import (
	"context"
	"fmt"
	"slices"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline/tracetest"
)

// Session is a [Course] with minutes, a browser and two exercises. It only notes what it is asked to do.
type Session struct {
	Course
	Browsed   []string // the lessons
	Written   []int    // the exercises
	Own       []string // the languages in which the exercise "own" was started
	NoBrowser bool
	Warning   string
	Err       error // of Browse, StartExercise and StartOwn
}

// Content returns the session with its browser and its exercises.
func (s *Session) Content() *catalog.Content {
	return &catalog.Content{Library: s, Browse: s.Browse, Practice: s}
}

// Minutes implements [catalog.Library]. The lessons of the path take 4, 5 and 6 minutes.
func (s *Session) Minutes(id string) int { return 4 + slices.Index(s.Path(), id) }

// Browse supplies [catalog.Content.Browse].
func (s *Session) Browse(_ context.Context, id string, _ i18n.Lang) (catalog.Served, error) {
	s.Browsed = append(s.Browsed, id)
	return catalog.Served{Address: "http://127.0.0.1:4567/" + id, Started: !s.NoBrowser, Notice: i18n.Same(s.Warning)}, s.Err
}

// Exercises implements [catalog.Practice].
func (*Session) Exercises(lang i18n.Lang) (all []catalog.Exercise) {
	for i, lesson := range []string{"redis/09-failover", tracetest.MisDeleteID} {
		folder := fmt.Sprintf("/home/me/practice-%02d", i+1)
		all = append(all, catalog.Exercise{
			Number: i + 1, Store: "Redis", Lesson: lesson,
			Folder: folder, Commands: []string{"cd " + folder, "lockstep practice check"},
			Title:   i18n.New("Broken lock %d", "第 %d 把坏锁").Format(lang, i+1),
			Symptom: i18n.New("Job %d loses its lock.", "任务 %d 丢了锁。").Format(lang, i+1),
		})
	}
	return all
}

// Started implements [catalog.Practice].
func (s *Session) Started(number int) bool { return slices.Contains(s.Written, number) }

// StartExercise implements [catalog.Practice].
func (s *Session) StartExercise(_ context.Context, number int, _ i18n.Lang) (warning string, err error) {
	if s.Err == nil {
		s.Written = append(s.Written, number)
	}
	return s.Warning, s.Err
}

// StartOwn implements [catalog.Practice].
func (s *Session) StartOwn(_ context.Context, in catalog.OwnLanguage, _ i18n.Lang) (commands []string, err error) {
	if s.Err != nil {
		return nil, s.Err
	}
	s.Own = append(s.Own, in.Flag())
	return []string{"cd /home/me/practice-own", "lockstep practice check"}, nil
}
