package slidecode

import (
	"go/format"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/rivo/uniseg"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
)

func wantCodeFits(t *testing.T, code string, maxLines, maxColumns int) {
	t.Helper()
	lines := strings.Split(code, "\n")
	if len(lines) > maxLines {
		t.Errorf("got %d lines, want at most %d:\n%s", len(lines), maxLines, code)
	}
	for _, line := range lines {
		if len(line) > maxColumns || strings.Contains(line, "\t") || strings.Contains(line, "//") {
			t.Errorf("%q has a tab, a comment or more than %d columns", line, maxColumns)
		}
	}
	formatted, err := format.Source([]byte(code))
	if err != nil || strings.ReplaceAll(string(formatted), "\t", "  ") != code {
		t.Errorf("gofmt changes the code (error: %v):\n%s", err, formatted)
	}
}

func wantTextFits(t *testing.T, text i18n.Text, maxCells int) {
	t.Helper()
	for _, lang := range syllabus.Langs {
		shown := strings.ReplaceAll(text.In(lang), "`", "")
		if cells := uniseg.StringWidth(shown); cells == 0 || cells > maxCells {
			t.Errorf("%q has %d cells, want 1 to %d", shown, cells, maxCells)
		}
	}
}

func TestQuiz_fitsOnSlides(t *testing.T) {
	for _, q := range Quiz() {
		wantCodeFits(t, q.Code, 12, 76)
		if !q.Scene.IsZero() {
			wantTextFits(t, q.Scene, 90)
		}
		wantTextFits(t, q.Text, 75)
		wantTextFits(t, q.Why, 170)
		if len(q.Choices) != 3 {
			t.Errorf("%s has %d choices, want 3", q.Lesson, len(q.Choices))
		}
		for _, choice := range q.Choices {
			wantTextFits(t, choice, 60)
		}
	}
}

func TestQuiz_lessons(t *testing.T) {
	var got []string
	for _, q := range Quiz() {
		if _, err := syllabus.Load(q.Lesson, i18n.English); err != nil {
			t.Error(err)
		}
		short, _, _ := strings.Cut(q.Lesson, "-")
		got = append(got, short)
	}
	if want := []string{"redis/01", "redis/02", "redis/05", "fencing/01", "redis/09"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestQuiz_spreadOfAnswers(t *testing.T) {
	quiz, used := Quiz(), map[int]bool{}
	for i, q := range quiz {
		used[q.Answer] = true
		if i > 0 && q.Answer == quiz[i-1].Answer {
			t.Errorf("questions %d and %d have the same letter", i, i+1)
		}
	}
	if len(used) != 3 {
		t.Errorf("the answers use %d letters, want 3", len(used))
	}
	if quiz[1].Answer == quiz[3].Answer {
		t.Error("questions 2 and 4 have the same letter, but a short workshop asks only these")
	}
}

func TestQuiz_lengthGivesNoAnswerAway(t *testing.T) {
	for _, lang := range syllabus.Langs {
		longest := 0
		for _, q := range Quiz() {
			width := uniseg.StringWidth(q.Choices[q.Answer].In(lang))
			isShorter := func(c i18n.Text) bool { return uniseg.StringWidth(c.In(lang)) < width }
			if len(slices.DeleteFunc(q.Choices, isShorter)) == 1 {
				longest++
			}
		}
		if longest > 2 {
			t.Errorf("%s: the longest choice is right in %d questions", lang, longest)
		}
	}
}

func TestQuiz_notes(t *testing.T) {
	for _, q := range Quiz() {
		for _, label := range []i18n.Text{
			i18n.New("**Point at** ", "**指出**："), i18n.New("\n**Usual wrong answer:** ", "\n**常见错答**："),
		} {
			if !strings.Contains(q.Notes.En, label.En) || !strings.Contains(q.Notes.Zh, label.Zh) {
				t.Errorf("the notes of %s lack %q", q.Lesson, label)
			}
		}
	}
}

func TestLabSolution_fitsOnASlide(t *testing.T) { wantCodeFits(t, LabSolution(), 17, 80) }

func TestLabSolution_matchesSkeleton(t *testing.T) {
	skeleton, err := os.ReadFile("../../../../internal/practice/skeleton/en/lock.go")
	if err != nil {
		t.Fatal(err)
	}
	got, want := mustCut("lab", labSource, "ErrHeld", "Lock"), mustCut("skeleton", string(skeleton), "ErrHeld", "Lock")
	if got != want {
		t.Errorf("the lab declares\n%s\nbut the skeleton\n%s", got, want)
	}
}
