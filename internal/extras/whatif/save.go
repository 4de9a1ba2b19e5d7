package whatif

import (
	"cmp"
	"context"
	"path/filepath"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/wholefile"
	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// Limits of a saved file's title, in cells, and of its name, in characters.
const (
	maxTitle = 60
	maxStem  = 50
)

// Save writes the result of [Experiment.File] into dir, and returns its path. The errors are
// those of [Experiment.Run] and [wholefile.CreateNumbered].
func (x *Experiment) Save(ctx context.Context, dir, name string) (string, error) {
	stem, content, err := x.File(ctx, name)
	if err != nil {
		return "", err
	}
	path, err := wholefile.CreateNumbered(filepath.Join(dir, stem), scenarios.Ext, content)
	if err != nil {
		return "", script.FileError(path, err)
	}
	return path, nil
}

// File returns the changed run as a scenario file that passes verification, and a file name
// without extension. The title and that stem come from name, or else from the change.
// The errors are those of [Experiment.Run].
func (x *Experiment) File(ctx context.Context, name string) (stem string, content []byte, err error) {
	r, err := x.Run(ctx)
	if err != nil {
		return "", nil, err
	}
	s, sc := r.Settings, *r.Settings.Scenario
	sc.Title = cmp.Or(titleOf(strings.TrimSuffix(name, scenarios.Ext)), titleOf(x.Name().In(i18n.English)))
	sc.Marks = sc.StepMarks() // the other marks describe the unchanged run
	s.Scenario = &sc
	content, err = s.File(ctx)
	return stemOf(sc.Title), content, err
}

// titleOf returns the part of a text that a title line can hold.
func titleOf(text string) string {
	words := strings.FieldsFunc(text, func(r rune) bool {
		return r == '#' || r == utf8.RuneError || !unicode.In(r, unicode.L, unicode.N, unicode.P, unicode.S)
	})
	return ansi.Truncate(strings.Join(words, " "), maxTitle, "…")
}

// stemOf returns a file name without extension that needs no quotes.
func stemOf(title string) string {
	words := strings.FieldsFunc(strings.ToLower(title), func(r rune) bool {
		return !unicode.In(r, unicode.L, unicode.N)
	})
	stem := []rune(strings.Join(words, "-"))
	return cmp.Or(strings.TrimRight(string(stem[:min(len(stem), maxStem)]), "-"), "variant")
}
