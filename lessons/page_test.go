package lessons_test

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/lockstep-sim/lockstep/internal/course/reallib"
	"github.com/lockstep-sim/lockstep/lessons"
	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/script"
)

var update = flag.Bool("update", false, "rewrite docs/reference/lessons.md")

const pageFile = "../docs/reference/lessons.md"

const pageHead = `# Lessons

<!-- Generated from the lessons. Do not edit; run
     go test ./lessons -run TestPageOfLessonsIsUpToDate -update -->

Every lesson is a scenario that runs real lock code, in the variants named here: ✗ marks those in which
something goes wrong, ≠ those in which two clients believe that they hold the lock and the data stay right all the same.
` + "`go run . play ID`" + ` steps through one, ` + "`go run . run ID`" + ` prints its steps, and ` + "`go run . --plain ID`" + ` prints its text.

Take the course first, by its numbers. Then take those marked "more", and then the advanced ones, each from top to bottom.
In this order no idea is used before it is taught.
`

// page lists all lessons with their question and variants.
func page(t *testing.T) string {
	t.Helper()
	var b strings.Builder
	b.WriteString(pageHead)
	for _, c := range lessons.Chapters() {
		fmt.Fprintf(&b, "\n## %s\n\n| id | level | question | variants |\n|---|---|---|---|\n", c.Title(lessons.English))
		for _, id := range c.Lessons() {
			l, err := lessons.Load(id, lessons.English)
			if err != nil {
				t.Fatal(err)
			}
			fmt.Fprintf(&b, "| %s | %s | %s | %s |\n", id, lessons.Place(id, lessons.English), l.Question, variantList(t, id))
		}
	}
	b.WriteString(realHead)
	for _, s := range reallib.Stories() {
		fmt.Fprintf(&b, "| %s | %s | %s | %s |\n", s.ID, s.Library, s.Lesson, s.Question.En)
	}
	return b.String()
}

const realHead = `
## With the real library

These are recordings of unmodified libraries, and ` + "`go run . play ID`" + ` opens them without Java. Tests run the libraries again,
and check what the lessons say about them.

| id | library | lesson | question |
|---|---|---|---|
`

func variantList(t *testing.T, id string) string {
	t.Helper()
	sc, err := scenarios.Load(id)
	if err != nil {
		t.Fatal(err)
	}
	var out []string
	signs := map[script.Verdict]string{script.GoesWrong: "✗ ", script.DataRight: "≠ "}
	for _, v := range sc.Variants {
		out = append(out, signs[v.Verdict]+v.Name.Text)
	}
	return strings.Join(out, ", ")
}

func TestPageOfLessonsIsUpToDate(t *testing.T) {
	want := page(t)
	if *update {
		if err := os.WriteFile(pageFile, []byte(want), 0o644); err != nil { //nolint:gosec // a page of the docs
			t.Fatal(err)
		}
		return
	}
	got, err := os.ReadFile(pageFile)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(string(got), want); diff != "" {
		t.Errorf("%s is out of date (-update rewrites it), -file +now:\n%s", pageFile, diff)
	}
}
