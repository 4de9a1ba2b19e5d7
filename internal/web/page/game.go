package page

import (
	"context"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/layout"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
)

// game is a [catalog.Game] as js/game.js reads it.
type game struct {
	Name    string    `json:"name"`
	Rematch bool      `json:"rematch,omitempty"`
	Goal    i18n.Text `json:"goal"`
	Given   i18n.Text `json:"given"`
	Options []option  `json:"options"`
	// Baselines are the runs without the move, by variant.
	Baselines map[string]*board `json:"baselines"`

	onRoute route.Game
}

// option is a [catalog.Outcome].
type option struct {
	Label   i18n.Text `json:"label"`
	Variant string    `json:"variant"`
	Place   place     `json:"place"`  // in the baseline
	Struck  place     `json:"struck"` // in its own run, which may have other lanes
	Run     *board    `json:"run"`
	Wins    bool      `json:"wins,omitempty"`
	Title   i18n.Text `json:"title"`
	Result  i18n.Text `json:"result"`
	Why     i18n.Text `json:"why"`
}

// place is a [catalog.Place] in a figure. Its times are milliseconds.
type place struct {
	Lane int     `json:"lane"`
	From float64 `json:"from"`
	To   float64 `json:"to"`
}

// board is a run that the page only draws whole, so it lacks the texts of its steps.
type board struct {
	*scene.Run
	Signs  []layout.First `json:"signs"` // those that a newcomer is taught
	Layout *layout.Figure `json:"layout"`
}

// play records a move.
func (p *Page) play(ctx context.Context, move string) (*game, error) {
	played, err := p.source.Library.(catalog.Mover).Play(ctx, p.source.ID, move)
	if err != nil {
		return nil, err
	}
	g := &game{
		Name: played.Name, Rematch: played.Rematch, Goal: played.Goal, Given: played.Given,
		onRoute: route.Game{Game: played}, Baselines: map[string]*board{},
	}
	for i, o := range played.Options {
		variant := o.Baseline.Trace.Header().Variant
		if g.Baselines[variant] == nil {
			if g.Baselines[variant], err = boardOf(o.Baseline, timeline.New(o.Baseline.Trace), played.HideCauses); err != nil {
				return nil, err
			}
			g.Baselines[variant].spread(played.Options)
		}
		run, err := boardOf(o.Recording, timeline.New(o.Recording.Trace).AsChanged(), false)
		if err != nil {
			return nil, err
		}
		g.onRoute.Signs = append(g.onRoute.Signs, run.Signs)
		g.Options = append(g.Options, option{
			Label: o.Label, Variant: variant, Place: g.Baselines[variant].place(o.Place), Struck: run.place(o.Place), Run: run,
			Wins: o.Wins, Title: played.Title(i), Result: o.Result, Why: o.Why,
		})
	}
	return g, nil
}

func boardOf(rec *catalog.Recording, tl *timeline.Timeline, hideCauses bool) (*board, error) {
	run, err := scene.OfRecording(rec, tl)
	if err != nil {
		return nil, err
	}
	if hideCauses {
		run.Gauges, run.Watches = nil, nil
	}
	figure := layout.Of(run)
	b := &board{run, route.Signs(figure), figure}
	run.Headlines, run.Keys, run.Contents = nil, nil, nil
	for i := range run.Steps {
		s := &run.Steps[i]
		s.ID, s.Text, s.Gist, s.Sentence = "", i18n.Text{}, i18n.Text{}, i18n.Text{}
	}
	return b, nil
}

// spread widens the time between neighbouring places, so that a finger can tell them apart.
func (b *board) spread(options []catalog.Outcome) {
	const leastShare = 0.25 // of the figure's width before the widening
	times, gaps := layout.ScaleOf(b.Run).Times(), b.Layout.Gaps
	instants := slicex.Map(options, func(o catalog.Outcome) int { // indexes into times
		i, _ := slices.BinarySearch(times, b.place(o.Place).To)
		return min(i, len(gaps))
	})
	instants = slices.Compact(slices.Sorted(slices.Values(instants)))
	least := leastShare * slicex.Total(gaps)
	for i, end := range instants[1:] {
		between := gaps[instants[i]:end]
		lacking := max(least-slicex.Total(between), 0)
		for j := range between {
			between[j] += lacking / float64(len(between))
		}
	}
}

// place puts an actor without a lane of its own into the crowd's.
func (b *board) place(p catalog.Place) place {
	lane := slices.IndexFunc(b.Lanes, func(l scene.Lane) bool { return l.Name.En == p.Actor })
	if lane < 0 {
		lane = b.CrowdLane()
	}
	const ms = float64(time.Millisecond)
	return place{lane, float64(p.From) / ms, float64(p.To) / ms}
}
