package syllabus

import (
	"io/fs"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/check"
)

func TestEveryScenarioHasAChapter(t *testing.T) {
	var listed []string
	for _, c := range Chapters() {
		for _, lang := range Langs {
			if c.Title(lang) == "" {
				t.Errorf("chapter %s has no title in %s", c.ID, lang)
			}
		}
		if len(c.Lessons()) == 0 {
			t.Errorf("chapter %s is empty", c.ID)
		}
		listed = append(listed, c.Lessons()...)
	}
	slices.Sort(listed)
	if want := scenarios.List(); !slices.Equal(listed, want) {
		t.Errorf("the chapters list %q, the scenarios are %q", listed, want)
	}
}

func TestInvariantsHaveTitles(t *testing.T) {
	known := map[string]bool{}
	for _, i := range check.All() {
		known[i.Name] = true
		for _, lang := range Langs {
			if row := invariants[i.Name]; row.title.In(lang) == "" || row.rule.In(lang) == "" || row.rule.In(lang) == row.title.In(lang) {
				t.Errorf("invariant %s needs a title and a different rule in %s", i.Name, lang)
			}
		}
	}
	for name := range invariants {
		if !known[name] {
			t.Errorf("there is a title for %s, which is no invariant", name)
		}
	}
	if got := Invariant("no-such-thing", Chinese); got != "no-such-thing" {
		t.Errorf("an unknown invariant is titled %q", got)
	}
}

func TestTheGlossaryExplainsEveryInvariant(t *testing.T) {
	for _, lang := range Langs {
		terms, err := Glossary(lang)
		if err != nil {
			t.Fatal(err)
		}
		rules := terms[slices.IndexFunc(terms, func(t catalog.Term) bool { return t.ID == "rules" })].Text
		for name := range invariants {
			if title := Invariant(name, lang); !strings.Contains(rules, "- **"+title+"**") {
				t.Errorf("%s: %s, %q, is not explained", lang, name, title)
			}
		}
	}
}

func TestLoadSaysWhatIsMissing(t *testing.T) {
	_, err := Load("redis/99-nothing", Chinese)
	want := "lessons/redis/99-nothing/en.md:1: " + fs.ErrNotExist.Error()
	if err == nil || err.Error() != want {
		t.Errorf("got %v, want %s", err, want)
	}
}
