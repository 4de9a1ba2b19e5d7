// Package duel makes a lesson's [catalog.Activities] from its screens.yaml: sheets of code, narrated runs, and
// either a dial or a puzzle. It makes every run, and fills the cards with each run's numbers.
//
// file.go describes the format, and docs/extending.md shows an example. kind.go chooses between dial and puzzle.
// The files named after dial, puzzle and sheet validate, build and check each of them.
package duel

import (
	"cmp"
	"errors"
	"io/fs"
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/yamlfile"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/manifest"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

// file is a lesson's screens.yaml. Each text is [English, Chinese], or one string in a draft.
type file struct {
	Route  []string // "attack", "patches", "fix", or another kind of phase followed by its name
	Sheets map[string]sheet

	// Scenario has a variant for each round, and {dial} where the dial's value goes. A round
	// may have its own instead.
	Scenario string
	Dial     dial
	Axis     []string  // the axis points after 0, each as a time and a percentage, such as "300ms 40"
	Headline string    // as in a manifest; empty keeps the lesson's
	Rows     []string  // as in a manifest; nil keeps the lesson's
	Keep     []string  // the steps whose requests stay in the picture, if a run has them; see findStep in position.go
	Rule     string    // the invariant that the strips check, and that "breaks" and "holds" are about
	Count    string    // the subject whose value the strips show; usually empty
	Counted  i18n.Text // follows that value, such as "woken"
	Guesses  []int     // with Count: the numbers from which the learner guesses that of the shown run
	Edge     bool      // the goal asks for the first value that breaks the lock

	Goal, Question, Ask i18n.Text
	Results             []card // for all rounds, after a round's own
	Rounds              map[string]round
	Patches             []patch

	// Puzzle takes the place of Dial, and of the keys from Count to Patches except Rounds. Its rounds are single runs.
	Puzzle *puzzleTexts

	source  yamlfile.Source
	aliases map[string]string // see [catalog.Recording.Aliases]
}

type dial struct {
	Label  i18n.Text
	Values string // a scale, separated by blanks
	Places []struct {
		Value string
		Label i18n.Text
	}
}

type round struct {
	Label    i18n.Text
	Scenario string // empty keeps the file's

	// Only the rounds of retired.yaml replace the file's rule, its dial, or the dial's values.
	Rule   string
	Dial   dial
	Values []string

	Code     string   // the step whose code the dial shows on request, written like a stop's; empty means "broken"
	Shown    string   // a value of the dial; for a single run, any value
	Axis     []string // nil keeps the duel's
	Headline string   // empty keeps the duel's
	Results  []card
	Stops    []stop

	path string // in the file
}

// card is a text with what it claims. In both, {dial} stands for the dial's value, {now} for the time of
// the stop, {$NAME} for a parameter, and any other {SUBJECT} for a measure of the run.
type card struct {
	// If and Claims are conditions separated by semicolons: "breaks", "holds", or what may follow "expect".
	// The first card of a list whose If is true appears. [Check] tests its Claims wherever it does.
	If, Claims string
	Say        i18n.Text

	path string // in the file
}

type stop struct {
	At   string // "start", "broken" for the rule's first violation, or a step after the last stop; see findStep in position.go
	card `yaml:",inline"`
}

type patch struct {
	Label   i18n.Text
	Rounds  []string // exactly one; catalog.FixPhase for the right patch
	Code    []change // nil if it changes only a setting
	Verdict i18n.Text
}

type sheet struct {
	Title, Say i18n.Text
	Chart      bool // it shows the chart of the lesson's manifest, in place of a title and blocks
	Blocks     []struct {
		Caption i18n.Text
		Run     string // the round, board or variant that runs it; empty for the lock as it is
		quote   `yaml:",inline"`
	}
}

// load reads and validates a lesson's screens.yaml. It returns nil if there is none, or with an error.
func load(id string) (*file, error) {
	name := id + "/screens.yaml"
	return manifest.Once(name, func() (f *file, err error) {
		f = new(file)
		f.source, err = manifest.Decode(name, f)
		if errors.Is(err, fs.ErrNotExist) {
			return nil, nil
		}
		if err == nil {
			err = f.validate()
		}
		if err != nil {
			return nil, err
		}
		return f, nil
	})
}

// fileOf returns the file of a built-in lesson, or nil if it has none, or a malformed one.
func fileOf(id string) *file {
	f, _ := load(id)
	return f
}

// Phases returns the phases of a built-in lesson, or nil if its route has only variants.
func Phases(id string) []catalog.Phase {
	if f := fileOf(id); f != nil {
		return f.phases()
	}
	return nil
}

// phases returns the route.
func (f *file) phases() (phases []catalog.Phase) {
	meanings := f.kind().phases
	for _, entry := range f.Route {
		word, name, _ := strings.Cut(entry, " ")
		kind := catalog.PhaseKind(word)
		switch kind {
		case catalog.PhaseAttack:
			name = catalog.AttackPhase
		case catalog.PhasePatches:
			name = catalog.PatchPhase
		case catalog.PhaseFix:
			name = catalog.FixPhase
		}
		phases = append(phases, catalog.Phase{Kind: cmp.Or(meanings[kind], kind), Name: name})
	}
	return phases
}

// positions returns the dial's values as a scenario writes them, and their labels.
func (d dial) positions() (values []string, labels []i18n.Text) {
	for _, p := range d.Places {
		values, labels = append(values, p.Value), append(labels, p.Label)
	}
	for value := range strings.FieldsSeq(d.Values) {
		values, labels = append(values, value), append(labels, i18n.Same(readable(value)))
	}
	return values, labels
}

// dialOf returns a round's dial.
func (f *file) dialOf(round string) dial {
	if own := f.Rounds[round].Dial; own.Places != nil {
		return own
	}
	return f.Dial
}

// scenarioOf returns the scenario that has a round's variant.
func (f *file) scenarioOf(round string) string { return cmp.Or(f.Rounds[round].Scenario, f.Scenario) }

// ruleOf returns the invariant that the file states for a round. A puzzle states it in its puzzle.scn.
func (f *file) ruleOf(round string) string { return cmp.Or(f.Rounds[round].Rule, f.Rule) }

func conditions(list string) (all []string) {
	for c := range strings.SplitSeq(list, ";") {
		c = strings.TrimSpace(c)
		if c != "" {
			all = append(all, c)
		}
	}
	return all
}
