package whatif

import (
	"regexp"
	"strings"
	"testing"

	"go.uber.org/goleak"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/scenarios"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// must returns the value, or panics with the error.
func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// experiment changes a lesson. A text with "=" sets a parameter; any other is a fault.
func experiment(id, variant string, texts ...string) *Experiment {
	var c catalog.Change
	for _, text := range texts {
		if strings.Contains(text, "=") {
			c.Set = append(c.Set, text)
		} else {
			c.If = append(c.If, text)
		}
	}
	return must(New(must(scenarios.Load(id)), variant, c))
}

// safeRelease changes the right variant of "DEL deletes another's lock".
func safeRelease(texts ...string) *Experiment {
	return experiment("redis/02", "compare-and-delete", texts...)
}

// changed returns the same variant with another change.
func changed(x *Experiment, c catalog.Change) *Experiment {
	return must(New(x.settings.Scenario, x.settings.Variant, c))
}

// try compares with a recording whose narration repeats the names of its marks.
func try(t *testing.T, x *Experiment) *catalog.Trial {
	base := must(changed(x, catalog.Change{}).Run(t.Context())).Trace
	text := catalog.Explanations{Narration: map[string]catalog.Narration{syllabus.Start: {Body: syllabus.Start}}}
	for _, m := range base.Marks() {
		text.Narration[m.Name] = catalog.Narration{Body: m.Name}
	}
	return must(x.Try(t.Context(), &catalog.Recording{Trace: base, Texts: map[i18n.Lang]catalog.Explanations{i18n.English: text}}))
}

var (
	han      = regexp.MustCompile(`\p{Han}`)
	leftover = regexp.MustCompile(`%!|LENGTH|PEERS|  |map\[`)
)

func checkWords(t *testing.T, all ...catalog.Translations) {
	t.Helper()
	for _, w := range all {
		if en, zh := w[i18n.English], w[i18n.Chinese]; en == "" || han.MatchString(en) || !han.MatchString(zh) || leftover.MatchString(en+zh) {
			t.Errorf("badly worded: %q", w)
		}
	}
}
