package syllabus_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/golden"
	"github.com/lockstep-sim/lockstep/internal/extras/reallib"
	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

const pageFile = "../../../docs/reference/lessons.md"

const pageHead = `# Lessons

<!-- Generated from the lessons. Do not edit; run
     go test ./lessons/engine/syllabus -run TestPageOfLessonsIsUpToDate -update -->

` + "`lockstep play ID` opens a lesson, and `lockstep show ID` prints its scenario with all variants." + `
Take them from top to bottom: in this order, no idea is used before it is taught.
` + "`lockstep lessons` also prints the question that each lesson answers.\n"

// page lists all lessons with their titles, by level and in teaching order.
func page(t *testing.T) string {
	t.Helper()
	rows := map[catalog.Level]string{}
	ids := slices.Clone(syllabus.Path())
	for _, c := range syllabus.Chapters() {
		for _, id := range c.Lessons() {
			if syllabus.LevelOf(id) != catalog.Unmarked {
				ids = append(ids, id)
			}
		}
	}
	for _, id := range ids {
		l, err := syllabus.Load(id, syllabus.English)
		if err != nil {
			t.Fatal(err)
		}
		rows[syllabus.LevelOf(id)] += fmt.Sprintf("| %s | %s |\n", id, l.Title)
	}
	const section = "\n## %s\n\n| id | title |\n|---|---|\n%s"
	var b strings.Builder
	b.WriteString(pageHead)
	fmt.Fprintf(&b, section, "The course", rows[catalog.Unmarked])
	fmt.Fprintf(&b, section, "More", rows[catalog.More])
	fmt.Fprintf(&b, section, "Advanced", rows[catalog.Advanced])
	b.WriteString(realHead)
	for _, s := range reallib.Stories() {
		fmt.Fprintf(&b, "| %s | %s | %s | %s |\n", s.ID, s.Library, s.Lesson, s.Question.En)
	}
	return b.String()
}

const realHead = `
## With the real library

These are recordings of unmodified libraries, and ` + "`lockstep play ID`" + ` opens them without Java. Tests run the libraries again,
and check what the lessons say about them.

| id | library | lesson | question |
|---|---|---|---|
`

func TestPageOfLessonsIsUpToDate(t *testing.T) {
	golden.Check(t, pageFile, page(t))
}
