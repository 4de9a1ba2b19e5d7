package search

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/sim/script"
)

func textbookKinds() (right, wrong []string) {
	for _, kind := range slices.Sorted(maps.Keys(script.Kinds)) {
		if strings.HasSuffix(kind, "/textbook") {
			right = append(right, kind)
		} else if fromTextbook(kind) {
			wrong = append(wrong, kind)
		}
	}
	return right, wrong
}

// scripts/references is the long form of this search.
func TestSearch_textbookLocks(t *testing.T) {
	sweep.Only(t)
	t.Parallel()
	right, _ := textbookKinds()
	if len(right) != len(textbooks) {
		t.Errorf("the kinds %q do not match the rows of textbooks", right)
	}
	for _, kind := range right {
		r := search(t, Subject{Kind: kind}, Options{Runs: 300})
		if len(r.Findings) > 0 || r.Tried.Unjudged > 0 || r.Reference != ReferenceOf(kind) {
			t.Error(r.Text(i18n.English))
		}
	}
}

// A copy must break the same invariant as the production lock with its mistake.
func TestSearch_textbookCopies(t *testing.T) {
	sweep.Only(t)
	t.Parallel()
	_, wrong := textbookKinds()
	for _, kind := range wrong {
		f := search(t, Subject{Kind: kind}, Options{Runs: 500}).Best()
		want := defects[strings.Replace(kind, "textbook-", "", 1)].invariant
		if f == nil {
			t.Errorf("%s: nothing found, want a defect that breaks %s", kind, want)
		} else if f.Verdict != Defect || f.Violation.Invariant != want {
			t.Errorf("%s: found a %s that breaks %s, want a defect that breaks %s", kind, f.Verdict, f.Violation.Invariant, want)
		}
	}
}
