package survival

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"
)

// The cells of [list] that are not reasons.
const (
	runs       = "run"
	runsLong   = "long"
	documented = "docs"
)

// pair is a row and a column of [list].
type pair struct{ kind, failure string }

func readList(t *testing.T) map[pair]string {
	header, rows, _ := strings.Cut(strings.TrimSpace(list), "\n")
	columns, cells := strings.Fields(header), map[pair]string{}
	for line := range strings.Lines(rows) {
		row := strings.Fields(line)
		if len(row) > 0 && len(row) != len(columns) {
			t.Fatalf("the row %s has %d columns, want %d", row[0], len(row), len(columns))
		}
		for i := 1; i < len(row); i++ {
			p := pair{row[0], columns[i]}
			if cells[p] != "" || kinds[p.kind].open == nil || failures[p.failure].play == nil {
				t.Fatalf("%v is unknown, or listed twice", p)
			}
			cells[p] = row[i]
		}
	}
	return cells
}

func TestList_everyPair(t *testing.T) {
	cells := readList(t)
	docs, err := os.ReadFile("../../textbook/README.md")
	must(t, err)
	for name := range kinds {
		storeName, short := path.Split(name)
		if stores[path.Clean(storeName)] == nil {
			t.Errorf("%s has no store", name)
		}
		for failure := range failures {
			cell, row := cells[pair{name, failure}], fmt.Sprintf("| `%s` | %s |", short, failure)
			inDocs := strings.Contains(string(docs), row)
			switch {
			case inDocs != (cell == documented):
				t.Errorf("%s, %s: the list says %q; impl/textbook/README.md has %q: %v", name, failure, cell, row, inDocs)
			case isTextbook(short) && failure == "data" && cell != runs:
				t.Errorf("%s: nothing excuses lost data", name)
			case cell == documented && !isTextbook(short):
				t.Errorf("%s, %s: only a textbook lock may document a failure", name, failure)
			case cell != runs && cell != runsLong && cell != documented && reasons[cell] == "":
				t.Errorf("%s, %s: the list says %q, want run, long, docs or a reason", name, failure, cell)
			}
		}
	}
}

func isTextbook(name string) bool {
	_, err := os.Stat(filepath.Join("../../textbook", name, "lock.go"))
	return err == nil
}

// Each textbook lock and each driver needs a row that is named after its folder.
func TestList_everyLock(t *testing.T) {
	named := map[string]bool{}
	for name := range kinds {
		named[path.Dir(name)], named[path.Base(name)] = true, true
	}
	for _, pattern := range []string{"textbook/*/lock.go", "drivers/*/*.go", "drivers/embedded/*/*.go"} {
		files, _ := filepath.Glob("../../" + pattern)
		if len(files) == 0 {
			t.Errorf("no file matches %s", pattern)
		}
		for _, file := range files {
			if dir := filepath.Dir(file); !named[filepath.Base(dir)] {
				t.Errorf("the list has no row for %s", dir)
			}
		}
	}
}
