package tui_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/lessons"
	"github.com/lockstep-sim/lockstep/tui/internal/progress"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

const (
	mutexLesson = "why/01-local-mutex"
	delLesson   = "redis/02-del-mis-delete"
)

// answer walks to the next questions, and presses a key at each.
func answer(t *testing.T, a *screen.App, keys ...string) {
	t.Helper()
	for _, key := range keys {
		enterUntil(t, a, "just show me")
		screentest.Press(a, key)
	}
}

func TestScore_firstAnswersAndWhatToSeeAgain(t *testing.T) {
	a := newcomer(t)
	for _, id := range lessons.Path()[1:] {
		for _, variant := range lessons.Tour(id) {
			a.Progress.Finish(a.Contents.Find(id), variant)
		}
	}
	screentest.Press(a, "enter")
	answer(t, a, "1", "2") // wrong, right
	enterUntil(t, a, "finished the course")
	screentest.WantSeen(t, a, "1 of 2 right", "▸ Three instances", "1 wrong", "enter start this lesson again")

	answer(t, a, "2", "1") // the first enter opens the lesson; right, wrong
	enterUntil(t, a, "finished the course")
	screentest.WantSeen(t, a, "1 of 2 right", "✓ Three instances", "▸ Try an interview")

	screentest.Press(a, "esc", "tab", "k")
	screentest.WantSeen(t, a, "Your score", " 1/2 ")
	if screentest.Press(a, "enter"); strings.Contains(screentest.Seen(a), "See again") {
		t.Errorf("a corrected lesson is still listed:\n%s", screentest.Seen(a))
	}
	screentest.WantSeen(t, a, "finished the course", "Interviewers also ask about", a.Contents.Find("redis/08-reentrant").Title)
}

// The file is that of a learner who answered all 30 questions of 01572ea9 with the first choice.
// Most of those are no longer asked, and must not keep their lessons on the list for ever.
func TestScore_releasedProgress(t *testing.T) {
	data, err := os.ReadFile("../internal/dev/compat/testdata/01572ea9/course-progress.json")
	path := filepath.Join(t.TempDir(), "progress.json")
	if err != nil || os.WriteFile(path, data, 0o600) != nil {
		t.Fatal("cannot copy the file", err)
	}
	a := newcomer(t)
	a.Progress, _ = progress.Open(path)
	if got, want := a.Progress.Score(lessons.Path()...), (progress.Score{Right: 10, Answered: 30, Wrong: 20}); got != want {
		t.Fatalf("the score is %+v, want %+v", got, want)
	}
	for _, id := range lessons.Path() {
		a.OpenLesson(id)
		if screentest.Finish(a, a.Init()); !a.Progress.Lesson(id).Done {
			t.Errorf("%s is no longer done", id)
		}
		takeLesson(t, a, func(string) {})
		a.PopAll()
	}
	if got, want := a.Progress.Score(lessons.Path()...), (progress.Score{Right: 10, Answered: 30, Broke: 10}); got != want {
		t.Errorf("after a second time without mistakes, the score is %+v, want %+v", got, want)
	}
}

func TestScore_notWhilePresenting(t *testing.T) {
	a := newcomer(t)
	screentest.Press(a, "enter", "p")
	answer(t, a, "2")
	if got := a.Progress.Score(mutexLesson); got != (progress.Score{}) {
		t.Errorf("the score is %+v", got)
	}
}
