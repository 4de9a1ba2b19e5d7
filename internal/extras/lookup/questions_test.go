package lookup

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

// firstLessons returns the numbers of the three best lessons for a query.
func firstLessons(x *Index, query string) (numbers []string) {
	for _, m := range x.Parse(query).Find() {
		if number, _, _ := strings.Cut(m.ID, "-"); m.Kind == catalog.LessonText && len(numbers) < 3 {
			numbers = append(numbers, number)
		}
	}
	return numbers
}

func mustEmbedded(t testing.TB) *Index {
	x, err := Embedded()
	if err != nil {
		t.Fatal(err)
	}
	return x
}

// TestFind_publicQuestions asks the questions of testdata/README.md.
func TestFind_publicQuestions(t *testing.T) {
	x := mustEmbedded(t)
	for _, file := range []string{"tuning.tsv", "held-out.tsv"} {
		table, err := os.ReadFile("testdata/" + file)
		if err != nil {
			t.Fatal(err)
		}
		for column, lang := range []string{"English", "Chinese"} {
			questions, right := rows(string(table)), 0
			for _, row := range questions {
				cells := strings.Split(row, "\t")
				got := firstLessons(x, cells[1+column])
				if slices.ContainsFunc(strings.Split(cells[0], ","), func(want string) bool { return slices.Contains(got, want) }) {
					right++
				} else if file == "tuning.tsv" {
					t.Logf("%s: got %v, want %s", cells[1+column], got, cells[0])
				}
			}
			t.Logf("%s, %s: %d of %d", file, lang, right, len(questions))
			if len(questions) < 30 || right*100 < len(questions)*80 {
				t.Errorf("%s, %s: fewer than 80%% of the questions find their lesson", file, lang)
			}
		}
	}
}

// TestFind_bugReports asks the reports of testdata/README.md. One of the first three hits must be right.
func TestFind_bugReports(t *testing.T) {
	x := mustEmbedded(t)
	for file, least := range map[string]int{"reports.tsv": 34, "reports-held-out.tsv": 25} {
		table, err := os.ReadFile("testdata/" + file)
		if err != nil {
			t.Fatal(err)
		}
		right, all := 0, 0
		for _, row := range rows(string(table)) {
			cells := strings.Split(row, "\t")
			isAnswer := func(id string) bool {
				return slices.ContainsFunc(strings.Split(cells[0], ","), func(want string) bool {
					return id == want || strings.HasPrefix(id, want+"-") && strings.Contains(want, "/")
				})
			}
			for _, query := range cells[1:] {
				all++
				if got := firstIDs(x, query); slices.ContainsFunc(got, isAnswer) {
					right++
				} else if file == "reports.tsv" {
					t.Logf("%s: got %v, want %s", query, got, cells[0])
				}
			}
		}
		t.Logf("%s: %d of %d", file, right, all)
		if right < least {
			t.Errorf("%s: want at least %d", file, least)
		}
	}
}
