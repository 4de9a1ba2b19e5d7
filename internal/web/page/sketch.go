package page

import (
	"github.com/lockstep-sim/lockstep/internal/model/layout"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
)

// sketch is the part of a run that its figure needs, whole or at a stop; see js/sketch.js.
type sketch struct {
	Lanes  []scene.Lane      `json:"lanes"`
	Home   int               `json:"home"`
	Layout layout.Figure     `json:"layout"`
	Times  []float64         `json:"times"` // by step, in ms
	Drawn  map[int]drawnStep `json:"drawn"` // the steps with a message in the figure
}

// drawnStep has some fields of a [scene.Step].
type drawnStep struct {
	Lane   int `json:"lane,omitempty"`
	Peer   int `json:"peer,omitempty"`
	Flight int `json:"flight,omitempty"`
}

func sketchOf(f *layout.Figure, stops []toldStop) sketch {
	run := f.Scene
	s := sketch{Home: run.Home, Layout: *f, Drawn: map[int]drawnStep{}}
	if s.Layout.Fixed == nil {
		own := f.Ruler(len(run.Steps) - 1)
		s.Layout.Fixed = &own
	}
	s.Layout.Gaps, s.Layout.Ticks, s.Layout.Current = nil, nil, nil
	for _, lane := range run.Lanes {
		lane.Verb = nil
		s.Lanes = append(s.Lanes, lane)
	}
	current := map[int]bool{}
	for _, stop := range stops {
		for _, since := range stop.Current {
			current[stop.Step-since] = true
		}
	}
	for i, step := range run.Steps {
		s.Times = append(s.Times, step.At)
		if current[i] {
			s.Drawn[i] = drawnStep{Lane: step.Lane, Peer: step.Peer, Flight: step.Flight}
		}
	}
	return s
}
