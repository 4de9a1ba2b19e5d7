package runpage

import (
	"fmt"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/layout"
)

// round is a [catalog.Round].
type round struct {
	Label     i18n.Text   `json:"label"`
	Question  i18n.Text   `json:"question"`
	Dial      i18n.Text   `json:"dial"`
	Goal      i18n.Text   `json:"goal,omitzero"`
	Guess     *guess      `json:"guess,omitempty"`
	Edge      int         `json:"edge,omitempty"`
	Values    []i18n.Text `json:"values"`
	Places    bool        `json:"places,omitempty"`
	InWords   i18n.Text   `json:"inWords"`
	Shown     int         `json:"shown"`
	CodeStep  int         `json:"codeStep"` // a step of the scene
	Positions []position  `json:"positions"`
}

// guess is a [catalog.Guess], with the words that all guesses share.
type guess struct {
	Label    i18n.Text         `json:"label"`
	Example  i18n.Text         `json:"example"` // HTML
	Values   []i18n.Text       `json:"values"`
	Outcomes []catalog.Outcome `json:"outcomes"`
	Hint     i18n.Text         `json:"hint"`
	Check    i18n.Text         `json:"check"`
	None     i18n.Text         `json:"none"`
	Refusal  i18n.Text         `json:"refusal"` // {0} is the typed number
}

// position is a [catalog.Position]. It has a run if the reader can step through it, a sketch if only
// a dial shows it, and neither if only a strip does.
type position struct {
	Breaks bool         `json:"breaks,omitempty"`
	Count  string       `json:"count,omitempty"`
	Result i18n.Text    `json:"result,omitzero"` // HTML
	Run    *variantData `json:"run,omitempty"`
	Sketch *sketch      `json:"sketch,omitempty"`
}

// use says which screens show a round, besides its strip.
type use struct{ dial, stops bool }

func (p *Page) roundOf(d *catalog.Activities, from *catalog.Round, u use) (*round, error) {
	r := &round{
		Label: from.Label, Question: from.Question, Goal: from.Goal, Edge: from.Edge, Shown: from.Shown,
		Dial: from.Dial, Values: from.Values, Places: from.Places,
	}
	if g := from.Guess; g != nil && u.dial {
		r.Guess = &guess{
			Label: g.Label, Example: p.source.html(g.Example), Values: g.Values, Outcomes: g.Outcomes,
			Hint: catalog.GuessHint, Check: catalog.GuessCheck, None: catalog.GuessNone, Refusal: from.RefuseGuess("{0}"),
		}
	}
	if len(from.Positions) > 1 {
		r.InWords = d.InWords(from)
	}
	var figures []*layout.Figure
	for i, at := range from.Positions {
		to := position{Breaks: at.Breaks, Count: at.Count}
		if u.dial {
			to.Result = p.source.html(at.Result)
		}
		if narrated := u.stops && len(at.Stops) > 0; narrated || u.dial {
			run, err := p.roundRun(from, i)
			if err != nil {
				return nil, fmt.Errorf("round %s: %w", from.Name, err)
			}
			figures = append(figures, run.Layout)
			if i == from.Shown {
				r.CodeStep = run.StepUpTo(from.CodeStep)
			}
			if narrated {
				to.Run = run
			} else {
				to.Sketch = sketchOf(run)
			}
		}
		r.Positions = append(r.Positions, to)
	}
	alignLanes(figures)
	return r, nil
}

// alignLanes gives each lane the most room that it needs in any figure, so that it stays in place.
func alignLanes(figures []*layout.Figure) {
	type lane struct{ index, of int }
	above, below := map[lane]float64{}, map[lane]float64{}
	for _, f := range figures {
		for i, height := range f.Heights {
			l := lane{i, len(f.Heights)}
			above[l], below[l] = max(above[l], f.Middles[i]), max(below[l], height-f.Middles[i])
		}
	}
	for _, f := range figures {
		for i := range f.Heights {
			l := lane{i, len(f.Heights)}
			f.Middles[i], f.Heights[i] = above[l], above[l]+below[l]
		}
	}
}
