package syllabus

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

// otherProducts is the last heading of facts.md. Each row below it starts with its product.
const otherProducts = "Other products"

func TestFacts_rows(t *testing.T) {
	text, err := os.ReadFile("../../facts.md")
	if err != nil {
		t.Fatal(err)
	}
	known := map[string]bool{"guide": true, "glossary": true, "cards": true, "matrix": true, "finale": true}
	for _, c := range Chapters() {
		for _, id := range c.Lessons() {
			short, _, _ := strings.Cut(id, "-")
			known[short] = true
		}
	}
	format := regexp.MustCompile(`^\| ([^|]+) \| ([^|]+) \| (?:\[source\]\(https?://[^\s|]+\),? )+\|$`)
	_, tables, found := strings.Cut(string(text), "\n## ")
	if !found {
		t.Fatal("no product has a heading")
	}
	heading, previous := "", ""
	for row := range strings.SplitSeq("## "+tables, "\n") {
		row = strings.TrimSpace(row)
		if title, ok := strings.CutPrefix(row, "## "); ok {
			heading = title
			if heading == otherProducts {
				previous = ""
			}
			continue
		}
		if row == "" || row == "| fact | used in | source |" || row == "|---|---|---|" {
			continue
		}
		cells := format.FindStringSubmatch(row)
		if cells == nil {
			t.Errorf("want | fact | used in | [source](URL) |, got %q", row)
			continue
		}
		product, fact, usedIn := heading, cells[1], cells[2]
		if heading == otherProducts {
			product, _, found = strings.Cut(fact, ": ")
			if !found {
				t.Errorf("want the product and a colon before the fact: %s", row)
			}
		}
		if strings.ToLower(product) < strings.ToLower(previous) {
			t.Errorf("row belongs before %s: %s", previous, row)
		}
		previous = product
		for name := range strings.SplitSeq(usedIn, ", ") {
			if _, err := os.Stat("../../../" + name); !known[name] && (err != nil || !strings.HasPrefix(name, "docs/")) {
				t.Errorf("%q is not a lesson, a page of docs/, guide, glossary or cards: %s", name, row)
			}
		}
	}
}
