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
type pair struct{ kind, mishap string }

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
			if cells[p] != "" || kinds[p.kind].open == nil || mishaps[p.mishap].play == nil {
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
		for mishap := range mishaps {
			cell, row := cells[pair{name, mishap}], fmt.Sprintf("| `%s` | %s |", short, mishap)
			inDocs := strings.Contains(string(docs), row)
			switch {
			case inDocs != (cell == documented):
				t.Errorf("%s, %s: the list says %q; impl/textbook/README.md has %q: %v", name, mishap, cell, row, inDocs)
			case isTextbook(short) && mishap == "data" && cell != runs:
				t.Errorf("%s: nothing excuses lost data", name)
			case cell == documented && !isTextbook(short):
				t.Errorf("%s, %s: only a textbook lock may document a mishap", name, mishap)
			case cell != runs && cell != runsLong && cell != documented && reasons[cell] == "":
				t.Errorf("%s, %s: the list says %q, want run, long, docs or a reason", name, mishap, cell)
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
