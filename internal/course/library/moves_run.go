package library

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/course/textbook"
	"github.com/lockstep-sim/lockstep/internal/course/whatif"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/lessons"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// moveRun describes one run of a move: a variant without its own fault and its narration.
type moveRun struct {
	variant string
	without string // the kind of fault to remove
	until   string // empty keeps the scenario's end
	set     map[string]string
	faults  []string
	lines   []string // added to the scenario file
	place   catalog.Place
	texts   []i18n.Text // their placeholders are measured
}

// measuredRun is the result of a [moveRun].
type measuredRun struct {
	*runner.Result
	values map[string]string // by placeholder
}

var placeholder = regexp.MustCompile(`\{[^{}]+\}`)

func (m moveRun) run(ctx context.Context, lesson *script.Scenario) (*measuredRun, error) {
	values := map[string]string{"{at}": m.place.From.String(), "{until}": m.until}
	for name, value := range lesson.ParamsOf(lesson.Variant(m.variant)) {
		values["{$"+name+"}"] = value
	}
	var measured []string
	for _, text := range m.texts {
		for _, p := range placeholder.FindAllString(text.En+text.Zh, -1) {
			if values[p] == "" && !slices.Contains(measured, p) {
				m.lines = append(m.lines, fmt.Sprintf("measure m%d = %s", len(measured), strings.Trim(p, "{}")))
				measured = append(measured, p)
			}
		}
	}
	sc, err := m.scenario(lesson)
	if err != nil {
		return nil, err
	}
	r, err := runner.Settings{Scenario: sc, Params: m.set, Faults: m.faults}.Run(ctx)
	if err != nil {
		return nil, err
	}
	if len(r.Missed) > 0 {
		return nil, r.Missed
	}
	for i, p := range measured {
		values[p] = r.Measures[i].Value
	}
	return &measuredRun{r, values}, nil
}

// scenario returns a file with only the run's variant, and with its lines in place of the lesson's
// marks, expectations and measures.
func (m moveRun) scenario(lesson *script.Scenario) (*script.Scenario, error) {
	bare := *lesson
	bare.Marks, bare.Expects, bare.Measures = nil, nil, nil
	bare.Faults = slices.DeleteFunc(slices.Clone(bare.Faults), func(f script.Fault) bool { return f.Kind.Text == m.without })
	if m.until != "" {
		bare.Until = &script.Value{Text: m.until}
	}
	src, err := bare.FormatVariant(lesson.Variant(m.variant))
	if err != nil {
		return nil, err
	}
	sc, err := script.Parse(lesson.File, append(src, strings.Join(m.lines, "\n")...))
	if err == nil {
		sc.ID = lesson.ID
	}
	return sc, err
}

// metGoal reports whether the run meets its only expect line, which follows the variant's verdict.
func (r *measuredRun) metGoal() bool { return r.Expects[len(r.Expects)-1].Status == runner.Met }

// fill replaces the placeholders of one of the run's texts.
func (r *measuredRun) fill(text i18n.Text) i18n.Text {
	return i18n.Of(func(lang i18n.Lang) string {
		return placeholder.ReplaceAllStringFunc(text.In(lang), func(p string) string {
			if d, err := script.ParseDuration(r.values[p]); err == nil && r.values[p] != "0" {
				return i18n.Duration(d)
			}
			return r.values[p]
		})
	})
}

func (r *measuredRun) recording() *catalog.Recording {
	v, _ := r.Scenario.VariantWith(&r.Scenario.Variants[0], r.Settings.Params) // the run has checked them
	params := r.Scenario.ParamsOf(v)
	rec := &catalog.Recording{
		Trace: r.Trace, Texts: map[i18n.Lang]catalog.Explanations{}, Mistake: textbook.Mistake(params["kind"]),
		Plans: whatif.Plans(r.Scenario, r.Variant, params), Focus: catalog.Focus{Headline: lessons.RouteOf(r.Scenario.ID).Headline},
	}
	for _, lang := range lessons.Langs {
		rec.Texts[lang] = commonTexts(lang)
	}
	return rec
}
