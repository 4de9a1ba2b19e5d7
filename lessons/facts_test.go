package lessons

import (
	"os"
	"regexp"
	"strings"
	"testing"
	"time"
)

func TestFacts_rows(t *testing.T) {
	text, err := os.ReadFile("facts.md")
	if err != nil {
		t.Fatal(err)
	}
	known := map[string]bool{"guide": true, "glossary": true, "cards": true, "matrix": true}
	for _, c := range Chapters() {
		for _, id := range c.Lessons() {
			short, _, _ := strings.Cut(id, "-")
			known[short] = true
		}
	}
	format := regexp.MustCompile(`^\| ([^|]+) \| [^|]+ \| ([^|]+) \| \[source\]\(https?://[^\s|]+\) \| ([^|]+) \|$`)
	_, table, _ := strings.Cut(string(text), "|---|---|---|---|---|")
	previous := ""
	for row := range strings.SplitSeq(strings.TrimSpace(table), "\n") {
		cells := format.FindStringSubmatch(strings.TrimSpace(row))
		if cells == nil {
			t.Errorf("want | product | fact | used in | [source](URL) | date |, got %q", row)
			continue
		}
		product, usedIn, date := strings.ToLower(cells[1]), cells[2], cells[3]
		if product < previous {
			t.Errorf("row belongs before %s: %s", previous, row)
		}
		previous = product
		for name := range strings.SplitSeq(usedIn, ", ") {
			if _, err := os.Stat("../" + name); !known[name] && (err != nil || !strings.HasPrefix(name, "docs/")) {
				t.Errorf("%q is not a lesson, a page of docs/, guide, glossary or cards: %s", name, row)
			}
		}
		if _, err := time.Parse(time.DateOnly, date); err != nil && date != "not confirmed" {
			t.Errorf("%q is neither a date nor \"not confirmed\": %s", date, row)
		}
	}
}
