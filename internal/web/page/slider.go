package page

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/course/whatif"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// Slider is a [sliderSpec] with a run for each position of it and of its switch; see js/slider.js.
type Slider struct {
	Given     i18n.Text    `json:"given"`
	Slide     i18n.Text    `json:"slide"` // %s stands for the value
	Switch    i18n.Text    `json:"switch"`
	Options   [2]i18n.Text `json:"options"`
	Axis      float64      `json:"axis"` // in milliseconds
	Start     int          `json:"start"`
	Positions []Position   `json:"positions"`
}

// Position is a value of a slider, with its run for each option.
type Position struct {
	Value string  `json:"value"`
	Runs  [2]Shot `json:"runs"`
}

// Shot is what a slider shows of one run.
type Shot struct {
	Figure   figure         `json:"figure"`
	At       float64        `json:"at"` // the time of the headline, in milliseconds
	Headline scene.Headline `json:"headline"`
	Ask      i18n.Text      `json:"ask"` // the lesson's closing question
	Answer   scene.Side     `json:"answer"`
}

// NewSlider runs every position of a lesson's slider. It returns nil if the lesson has none.
// The source needs its Scenario.
func NewSlider(ctx context.Context, src Source) (*Slider, error) {
	table, ok := sliderOf(src.ID)
	if !ok || src.File != "" {
		return nil, nil
	}
	params := src.Scenario.ParamsOf(src.Scenario.Variant(table.Options[0].Variant))
	fill := func(text string) string {
		return os.Expand(text, func(name string) string { return spaced(params[name]) })
	}
	s := &Slider{
		Given: convert(fill, table.Given.En, table.Given.Zh), Slide: table.Slide, Switch: table.Switch,
		Options: [2]i18n.Text{table.Options[0].Text, table.Options[1].Text}, Axis: table.AxisMS,
	}
	for i, p := range table.positions() {
		if p.Start {
			s.Start = i
		}
		pair := make([]scene.Played, len(table.Options))
		for j, o := range table.Options {
			var err error
			if pair[j], err = src.playAt(ctx, o.Variant, p); err != nil {
				return nil, fmt.Errorf("the slider at %s, variant %s: %w", p.Value, o.Variant, err)
			}
		}
		ending := scene.EndingOf(pair)
		s.Positions = append(s.Positions, Position{spaced(p.Value), [2]Shot{s.shot(pair[0], ending), s.shot(pair[1], ending)}})
	}
	s.markRight()
	return s, nil
}

// markRight calls the other answers right if any position goes wrong. An ending does so
// only beside a wrong run.
func (s *Slider) markRight() {
	if !slices.ContainsFunc(s.Positions, func(p Position) bool { return p.Runs[0].Answer.Tone == scene.ToneWrong }) {
		return
	}
	for i := range s.Positions {
		for j := range s.Positions[i].Runs {
			if answer := &s.Positions[i].Runs[j].Answer; answer.Tone == scene.ToneQuiet {
				answer.Tone = scene.ToneGood
			}
		}
	}
}

// spaced writes a duration as readers see it, and leaves any other value alone.
func spaced(value string) string {
	if d, err := script.ParseDuration(value); err == nil {
		return i18n.Duration(d)
	}
	return value
}

// playAt runs a variant at a position of its slider.
func (s Source) playAt(ctx context.Context, variant string, p sliderValue) (scene.Played, error) {
	sc, change := *s.Scenario, catalog.Change{Set: p.Set}
	if kind, _, ok := strings.Cut(p.Fault, " "); ok {
		sc.Faults = slices.DeleteFunc(slices.Clone(sc.Faults), func(f script.Fault) bool { return f.Kind.Text == kind })
		change.If = []string{p.Fault}
	}
	base, openErr := s.Library.Open(ctx, s.ID, variant)
	x, err := whatif.New(&sc, variant, change)
	if err = cmp.Or(openErr, err); err != nil {
		return scene.Played{}, err
	}
	trial, err := x.Try(ctx, base)
	if err != nil {
		return scene.Played{}, err
	}
	run, err := scene.OfRecording(trial.Recording, timeline.New(trial.Recording.Trace).AsChanged())
	return scene.Played{Variant: catalog.Variant{Name: variant, Verdict: trial.Verdict}, Recording: trial.Recording, Run: run}, err
}

func (s *Slider) shot(p scene.Played, e scene.Ending) Shot {
	outcome := e.Outcomes[slices.IndexFunc(e.Outcomes, func(o scene.Outcome) bool { return o.Variant == p.Name })]
	f := figureUpTo(p.Run, s.Axis)
	last := len(f.Steps.At) - 1
	i := min(outcome.Step, last)
	for i < last && p.Run.Headlines[p.Run.Steps[i].Headline].Sign == scene.SignUnsettled {
		i++
	}
	step := p.Run.Steps[i]
	return Shot{Figure: f, At: step.At, Headline: p.Run.Headlines[step.Headline], Ask: e.Ask, Answer: outcome.Answer}
}

// Data returns the content of the element "data" for a page that has the slider but no player.
func (s *Slider) Data(lang i18n.Lang) (json.RawMessage, error) {
	encoded, err := s.encode()
	if err != nil {
		return nil, err
	}
	return json.Marshal(pageData{lessonData: lessonData{Variants: []json.RawMessage{}, Route: []string{}}, Lang: lang, Slider: encoded})
}

func (s *Slider) encode() (json.RawMessage, error) {
	if s == nil {
		return nil, nil
	}
	encoded, err := json.Marshal(s)
	if err != nil {
		return nil, err
	}
	return pack(encoded), nil
}
