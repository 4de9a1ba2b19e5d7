package runscreen

import (
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/tui/internal/card"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/figure"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

func (v *View) choosing() bool { return v.Move != nil && !v.Move.Struck }

// sceneStep returns the last step of the shown scene at or before a time.
func (v *View) sceneStep(at time.Duration) int {
	return v.Shown.Run.Scene.StepUpTo(v.Shown.Run.Trace.StepBefore(int64(at)))
}

// placeSteps returns the steps that need room for the number of an option.
func (v *View) placeSteps() []int {
	if !v.choosing() {
		return nil
	}
	return slicex.Map(v.Move.Options, func(o catalog.Outcome) int { return v.sceneStep(o.Place.To) })
}

// placeCell returns where a place begins and ends in the figure, and the row of its lane.
func (v *View) placeCell(fig *figure.Figure, p catalog.Place) (from, to, y int) {
	run := v.Shown.Run.Scene
	lane := slices.IndexFunc(run.Lanes, func(l scene.Lane) bool { return l.Name.En == p.Actor })
	now := run.StepUpTo(v.Step)
	return fig.Column(v.sceneStep(p.From), now), fig.Column(v.sceneStep(p.To), now), fig.Row(max(lane, 0))
}

// drawPlaces writes the number of each option into its lane, in a figure that begins in row top.
// Options that share a place stand side by side.
func (f *Frame) drawPlaces(a cells.Area, top int, fig *figure.Figure) {
	const look, width = looks.Yours | cells.Bold, 3
	v, m := f.view, f.view.Move
	if from, to, y := v.placeCell(fig, m.Options[m.Chosen].Place); !v.Voting {
		v.drawMeasure(a, from, to, top+y, cells.Span{Text: m.Options[m.Chosen].Label.In(v.Lang), Look: look})
	}
	taken := map[catalog.Place]int{}
	for i, o := range slices.Backward(m.Options) {
		if m.baselines[i] != v.Shown.Run {
			continue
		}
		_, x, y := v.placeCell(fig, o.Place)
		x -= taken[o.Place] * width
		taken[o.Place]++
		number := cells.Span{Text: "(" + v.choiceName(i) + ")", Look: look}
		if i == m.Chosen && !v.Voting {
			number = card.Key(v.Theme, v.choiceName(i), looks.Yours)
		}
		a.PutLine(x-1, top+y, cells.Line{number})
		f.aim(cells.NewRect(x-1, top+y, width, 1), func(int, int) Target { return Target{Option: i + 1} })
	}
}

// drawMeasure names an option above the lane in row y, after a measure of its length if it has one.
func (v *View) drawMeasure(a cells.Area, from, to, y int, label cells.Span) {
	const rows = 2 // above the lane
	measure := label
	if to > from {
		measure.Text = "|" + strings.Repeat(v.Sign.Line, to-from-1) + "| " + label.Text
	}
	for up := 1; up <= rows && from+cells.Width(measure.Text) <= a.Width()-margin; up++ {
		if putIfBlank(a, from, y-up, measure) {
			return
		}
	}
	for up := 1; up <= rows; up++ {
		if putIfBlank(a, to-1, y-up, label) {
			return
		}
	}
}

// putIfBlank writes a text from a column on, or as near as the edge allows, unless it would touch another.
// It reports whether it did.
func putIfBlank(a cells.Area, x, y int, s cells.Span) bool {
	width := cells.Width(s.Text)
	x = min(x, a.Width()-margin-width)
	for i := x - figure.LabelGap; i < x+width+figure.LabelGap; i++ {
		if text, _ := a.At(i, y); strings.TrimSpace(text) != "" {
			return false
		}
	}
	a.Put(x, y, s.Text, s.Look)
	return true
}
