package tui_test

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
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
			a.Progress.Finish(a.Chapters.Find(id), variant)
		}
	}
	screentest.Press(a, "enter")
	answer(t, a, "1") // wrong
	enterUntil(t, a, "finished the course")
	screentest.WantSeen(t, a, "▸ Try an interview")
	screentest.Press(a, slices.Repeat([]string{"j"}, len(a.Library.Approaches()))...)
	screentest.WantSeen(t, a, "0 of 1 right", "▸ A mutex is not", "1 wrong", "enter start this lesson again")

	answer(t, a, "3") // the first enter opens the lesson; right
	enterUntil(t, a, "finished the course")
	screentest.WantSeen(t, a, "0 of 1 right", "✓ A mutex is not")

	screentest.Press(a, "esc", "tab", "k")
	screentest.WantSeen(t, a, "Your score", " 0/1 ")
	if screentest.Press(a, "enter"); strings.Contains(screentest.Seen(a), "See again") {
		t.Errorf("a corrected lesson is still listed:\n%s", screentest.Seen(a))
	}
	screentest.WantSeen(t, a, "finished the course", "Interviewers also ask about", a.Chapters.Find("redis/08-reentrant").Title)
}

// Each file is that of a learner who finished a release's course. Most of the 30 questions of 01572ea9
// are no longer asked, and must not keep their lessons on the list for ever.
func TestScore_releasedProgress(t *testing.T) {
	sweep.Only(t)
	for file, c := range map[string]struct {
		stored       progress.Score
		added, broke int // after a second time: the least number of new answers, and the locks broken
	}{
		"01572ea9/course-progress.json": {progress.Score{Right: 10, Answered: 30, Wrong: 20}, 1, 10},
		"4ddd3021/progress.json":        {progress.Score{Right: 4, Answered: 7, Wrong: 2, Broke: 10}, 1, 10},
		// This learner has seen every patch, and was shown two attacks, which can no longer count.
		"74c40cf2/progress.json": {progress.Score{Right: 5, Answered: 10, Wrong: 3, Broke: 8}, 0, 8},
		"503d0aef/progress.json": {progress.Score{Right: 8, Answered: 10, Wrong: 2, Broke: 5}, 0, 5},
	} {
		t.Run(file, func(t *testing.T) { retakeCourse(t, file, c.stored, c.added, c.broke) })
	}
}

// TestResume_releasedProgress goes on with the duels that a learner left halfway.
func TestResume_releasedProgress(t *testing.T) {
	for _, commit := range []string{"74c40cf2", "503d0aef"} {
		a := returning(t, commit+"/progress.json")
		for id, phase := range map[string]string{
			"database/06-deadlock-order": catalog.AttackPhase,
			"consul/04-lock-delay":       catalog.PatchPhase,
			"database/03-clock":          catalog.FixPhase,
		} {
			if link, _ := a.Resume(a.Chapters.Find(id)); link.Lesson != id || link.Variant != phase {
				t.Errorf("%s: %s goes on at %+v, want %q", commit, id, link, phase)
			}
		}
	}
}

// returning opens the start screen with a copy of a release's progress file.
func returning(t *testing.T, file string) *screen.App {
	data, err := os.ReadFile("../internal/dev/compat/testdata/" + file)
	path := filepath.Join(t.TempDir(), "progress.json")
	if err != nil || os.WriteFile(path, data, 0o600) != nil {
		t.Fatal("cannot copy the file", err)
	}
	a := newcomer(t)
	a.Progress, _ = progress.Open(path)
	return a
}

func retakeCourse(t *testing.T, file string, stored progress.Score, leastAdded, broke int) {
	released, err := os.ReadFile("../internal/dev/compat/testdata/" + file)
	if err != nil {
		t.Fatal(err)
	}
	a := returning(t, file)
	if got := a.Progress.Score(lessons.Path()...); got != stored {
		t.Fatalf("the score is %+v, want %+v", got, stored)
	}
	for _, id := range lessons.Path() {
		if !bytes.Contains(released, []byte(id)) {
			continue // the lesson is newer than the file
		}
		a.OpenLesson(id)
		if screentest.Finish(a, a.Init()); !a.Progress.Lesson(id).Done {
			t.Errorf("%s is no longer done", id)
		}
		takeLesson(t, a, func(string) {})
		a.PopAll()
	}
	got := a.Progress.Score(lessons.Path()...)
	added := max(got.Answered-stored.Answered, leastAdded)
	retaken := progress.Score{Right: stored.Right + added, Answered: stored.Answered + added, Broke: broke}
	if got != retaken {
		t.Errorf("after a second time without mistakes, the score is %+v, want %+v", got, retaken)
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

func TestEnding_countsTheFirstTry(t *testing.T) {
	a := newcomer(t)
	answer(t, a, "1")
	screentest.Press(a, "pgup", "3")
	screentest.WantSeen(t, a, "✓ Right")
	enterUntil(t, a, "done. Remember")
	screentest.WantSeen(t, a, "0 of 1 right")
}
