package page

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/agenda"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/layout"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
)

// dial is the part of a duel that a lesson and the front page share; see js/dial.js.
type dial struct {
	Values  []i18n.Text       `json:"values"`
	Counted i18n.Text         `json:"counted,omitzero"` // what the numbers in the cells count
	Places  bool              `json:"places,omitempty"`
	Rounds  map[string]*round `json:"rounds"`
}

// round is a [catalog.Round].
type round struct {
	Label     i18n.Text    `json:"label"`
	Dial      i18n.Text    `json:"dial"`
	InWords   i18n.Text    `json:"inWords"`
	Shown     int          `json:"shown"`
	Positions []position   `json:"positions"`
	Code      *runningCode `json:"code,omitempty"` // by stop
}

// position is a [catalog.Position].
type position struct {
	Breaks bool       `json:"breaks,omitempty"`
	Count  string     `json:"count,omitempty"`
	Result i18n.Text  `json:"result"` // HTML
	Sketch sketch     `json:"sketch"`
	Stops  []toldStop `json:"stops"`
}

// toldStop is all that the page says at a stop of a position.
type toldStop struct {
	Step     int            `json:"step"`
	Text     i18n.Text      `json:"text"` // HTML
	Headline scene.Headline `json:"headline"`
	Request  *scene.Request `json:"request,omitempty"`
	Current  []int          `json:"current"` // see [layout.Figure.Current]
	Signs    []layout.First `json:"signs"`   // those that are new since the stop before, the best first
}

func newDial(d *catalog.Duel) dial {
	return dial{Values: d.Values, Counted: d.Counted, Places: d.Places, Rounds: map[string]*round{}}
}

func (s Source) roundOf(d *catalog.Duel, from *catalog.Round) (*round, error) {
	r := &round{Label: from.Label, Dial: from.Dial, Shown: from.Shown}
	if len(from.Positions) > 1 {
		r.InWords = d.InWords(from)
	}
	for _, p := range from.Positions {
		converted, err := s.positionOf(p)
		if err != nil {
			return nil, err
		}
		r.Positions = append(r.Positions, converted)
	}
	r.alignLanes()
	return r, nil
}

func (s Source) positionOf(from catalog.Position) (position, error) {
	rec, tl := from.Recording, timeline.New(from.Recording.Trace)
	run, err := scene.OfRecording(rec, tl)
	if err != nil {
		return position{}, err
	}
	p := position{Breaks: from.Breaks, Count: from.Count, Result: s.html(from.Result)}
	figure := layout.Of(run)
	told := &route.Run{Recorded: route.Recorded{Recording: rec, Timeline: tl}, Scene: run, Signs: route.Signs(figure)}
	for i, signs := range route.SignsAt(told, from.Stops) {
		step := run.StepUpTo(from.Stops[i])
		stop := toldStop{
			Step: step, Text: s.html(narrationAt(rec, tl, from.Stops[i])), Current: figure.Current[step],
			Headline: run.Headlines[run.Steps[step].Headline], Request: run.Steps[step].Request,
		}
		for _, sign := range signs {
			first := told.Signs[sign]
			isNew := i == 0 || first.Step > p.Stops[i-1].Step
			isOver := first.Kind == layout.KindWait && run.Lanes[first.Lane].Status.At(step) != scene.StatusWaits
			if isNew && !isOver {
				stop.Signs = append(stop.Signs, first)
			}
		}
		p.Stops = append(p.Stops, stop)
	}
	p.Sketch = sketchOf(figure, p.Stops)
	return p, nil
}

// narrationAt returns the Markdown of the marks at a step of the trace.
func narrationAt(rec *catalog.Recording, tl *timeline.Timeline, step int) i18n.Text {
	return i18n.Of(func(lang i18n.Lang) string { return agenda.Narration(tl, catalog.TextIn(rec, lang), step) })
}

// alignLanes gives each lane the most room that it needs at any position, so that it stays in place.
func (r *round) alignLanes() {
	type lane struct{ index, of int }
	above, below := map[lane]float64{}, map[lane]float64{}
	for _, p := range r.Positions {
		f := p.Sketch.Layout
		for i, height := range f.Heights {
			l := lane{i, len(f.Heights)}
			above[l], below[l] = max(above[l], f.Middles[i]), max(below[l], height-f.Middles[i])
		}
	}
	for _, p := range r.Positions {
		f := p.Sketch.Layout
		for i := range f.Heights {
			l := lane{i, len(f.Heights)}
			f.Middles[i], f.Heights[i] = above[l], above[l]+below[l]
		}
	}
}
