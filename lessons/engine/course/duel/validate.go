package duel

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/base/suggest"
	"github.com/lockstep-sim/lockstep/base/yamlfile"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/manifest"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/scene"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// mistakes collects those of a YAML file.
type mistakes struct {
	source yamlfile.Source
	errs   []error
}

// need adds a mistake at a path unless ok is set, and returns ok.
func (m *mistakes) need(ok bool, path, format string, args ...any) bool {
	if !ok {
		m.errs = append(m.errs, m.source.Errorf(path, format, args...))
	}
	return ok
}

func (m *mistakes) text(path, key string, text i18n.Text) {
	m.need(!text.IsZero(), path, "%q is missing", key)
}

func (m *mistakes) name(path, noun, name string, known []string) bool {
	hint := cmp.Or(suggest.DidYouMean(name, known), "; there are: "+cmp.Or(strings.Join(known, ", "), "none"))
	return m.need(slices.Contains(known, name), path, "unknown %s %q%s", noun, name, hint)
}

// kind checks the kind of a headline or an ending, which may be empty.
func (m *mistakes) kind(key, value string, known []string) {
	if kind, _, _ := strings.Cut(value, ":"); value != "" {
		m.name(key, key, kind, known)
	}
}

func item(path string, index int) string { return fmt.Sprintf("%s.%d", path, index) }

func names[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }

// Validate reports all mistakes in a lesson's YAML files that show without a run. The scenario is the lesson's.
func Validate(sc *script.Scenario) error {
	m, manifestErr := manifest.Load(sc.ID)
	_, _, notesErr := manifest.Notes(sc.ID)
	f, screensErr := load(sc.ID)
	errs := []error{manifestErr, notesErr, screensErr}
	if m != nil {
		v := mistakes{source: m.Source()}
		headlines, endings := scene.Kinds()
		v.kind("headline", m.Headline, headlines)
		if m.Ending != "" || v.errs == nil {
			v.kind("ending", cmp.Or(m.Ending, m.Headline), append(endings, "table"))
		}
		errs = append(append(errs, v.errs...), m.Check(sc))
	}
	if f != nil {
		errs = append(errs, f.validateVariants(sc))
	}
	return errors.Join(errs...)
}

// validateVariants compares the route with the lesson's variants. A link must be able to tell them from other phases.
func (f *file) validateVariants(sc *script.Scenario) error {
	v := mistakes{source: f.source}
	var shown []string
	for i, phase := range f.phases() {
		if phase.Kind == catalog.PhaseVariant {
			shown = append(shown, phase.Name)
		} else {
			v.need(sc.Variant(phase.Name) == nil, item("route", i), "a variant of %s is also named %q", sc.File, phase.Name)
		}
	}
	main := manifest.Of(sc.ID).MainVariants
	replaced := shown == nil && f.hasOwnRuns()
	v.need(main == nil || replaced || slices.Equal(shown, main), "route", "its variants must be the main-variants, %q", main)
	return errors.Join(v.errs...)
}

// validate checks that the file has every part that it names, and that the views rely on.
// It also gives each round and card its path.
func (f *file) validate() error {
	v := &mistakes{source: f.source}
	headlines, _ := scene.Kinds()
	v.kind("headline", f.Headline, headlines)
	v.axis("axis", f.Axis)
	v.results("results", f.Results)
	f.validateRoute(v)
	for _, name := range names(f.Rounds) {
		f.validateRound(v, name)
	}
	f.validateSheets(v)
	f.kind().validate(f, v)
	return errors.Join(v.errs...)
}

func (f *file) validateRoute(v *mistakes) {
	v.need(len(f.Route) > 0, "route", `"route" is missing`)
	phases := f.phases()
	for i, phase := range phases {
		path := item("route", i)
		first := slices.IndexFunc(phases, func(p catalog.Phase) bool { return p.Name == phase.Name })
		v.need(first == i, path, "the route has %q twice", phase.Name)
		switch phase.Kind {
		case catalog.PhaseVariant: // see validateVariants
		case catalog.PhasePuzzle, catalog.PhaseBoards:
			v.need(phase.Name == catalog.AttackPhase || phase.Name == catalog.PatchPhase, path, `write "attack" or "patches"`)
		case catalog.PhaseCode:
			v.name(path, "sheet", phase.Name, names(f.Sheets))
		case catalog.PhaseRun, catalog.PhaseFix:
			if v.name(path, "round", phase.Name, names(f.Rounds)) {
				v.need(len(f.Rounds[phase.Name].Stops) > 0, "rounds."+phase.Name, `"stops" is missing`)
			}
		case catalog.PhaseAttack, catalog.PhasePatches:
			_, hasDial := f.Rounds[catalog.AttackPhase]
			v.need(hasDial && len(f.Results) > 0, path, `%s needs "puzzle", or "results" and a round "move"`, phase.Kind)
		default:
			v.name(path, "entry", string(phase.Kind), []string{"variant", "code", "run", "attack", "patches", "fix"})
		}
	}
}

func (f *file) validateRound(v *mistakes, name string) {
	r := f.Rounds[name]
	r.path = "rounds." + name
	f.Rounds[name] = r
	v.need(f.scenarioOf(name) != "", r.path, `"scenario" is missing`)
	headlines, _ := scene.Kinds()
	v.kind(r.path+".headline", r.Headline, headlines)
	v.axis(r.path+".axis", r.Axis)
	v.results(r.path+".results", r.Results)
	v.stops(r.path+".stops", r.Stops)
	v.need(name != catalog.AttackPhase || !f.isSingleRun(name), r.path, `the round "move" belongs to "attack"`)
}

// dialRounds returns the names of the rounds that are no single runs.
func (f *file) dialRounds() []string { return slices.DeleteFunc(names(f.Rounds), f.isSingleRun) }

// lacksDial reports a round that is no single run in a file without a dial.
const lacksDial = `the route lacks "run %s", or the file a dial and a round "move"`

// validateSingleRuns checks a file that has neither a dial nor a puzzle.
func (f *file) validateSingleRuns(v *mistakes) {
	for _, name := range f.dialRounds() {
		v.need(false, "rounds."+name, lacksDial, name)
	}
}

// choice checks the patches, given whether each is right. The sign says how the file marks that.
func (m *mistakes) choice(path string, right []bool, sign string) {
	n := slicex.Count(right, func(isRight bool) bool { return isRight })
	m.need(len(right) > 1 && n == 1, path, "there must be at least two patches, and exactly one right one: %s", sign)
}

func (m *mistakes) axis(path string, axis []string) {
	_, err := parseAxis(axis)
	m.need(err == nil, path, "%v", err)
}

func (m *mistakes) results(path string, cards []card) {
	for i := range cards {
		cards[i].path = item(path, i)
		m.text(cards[i].path, "say", cards[i].Say)
	}
}

func (m *mistakes) stops(path string, stops []stop) {
	for i := range stops {
		s := &stops[i]
		s.path = item(path, i)
		m.need(s.At != "" && !s.Say.IsZero(), s.path, `a stop needs "at" and "say"`)
	}
}
