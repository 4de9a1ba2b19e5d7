package page

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/layout"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
)

// figure is the part of a [scene.Run] that a slider draws.
type figure struct {
	Layout *layout.Figure `json:"layout"`
	Lanes  []scene.Lane   `json:"lanes"`
	Home   int            `json:"home"`
	Steps  struct {
		At    []float64   `json:"at"`
		Short []i18n.Text `json:"short"`
	} `json:"steps"`
}

// figureUpTo keeps the steps up to a time in milliseconds. It names only the commands that the layout lists.
func figureUpTo(r *scene.Run, end float64) figure {
	f := figure{Home: r.Home}
	for _, lane := range r.Lanes {
		lane.Verb, lane.Until = nil, nil
		f.Lanes = append(f.Lanes, lane)
	}
	for _, step := range r.Steps {
		if step.At <= end {
			f.Steps.At = append(f.Steps.At, step.At)
		}
	}
	f.Layout, f.Steps.Short = layout.Steady(r, len(f.Steps.At)-1), make([]i18n.Text, len(f.Steps.At))
	for _, c := range f.Layout.Commands {
		f.Steps.Short[c.Step] = r.Steps[c.Step].Short
	}
	return f
}
