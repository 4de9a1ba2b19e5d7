package page

import (
	"context"
	"encoding/json"
	"fmt"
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

// leg is a [route.Leg] with the runs of its move.
type leg struct {
	Variant    string `json:"variant"`
	Introduced bool   `json:"introduced,omitempty"`
	Game       *game  `json:"game,omitempty"`
}

// game is a [catalog.Game] as js/game.js reads it.
type game struct {
	Name    string    `json:"name"`
	Rematch bool      `json:"rematch,omitempty"`
	Goal    i18n.Text `json:"goal"`
	Given   i18n.Text `json:"given"`
	Action  i18n.Text `json:"action"`
	Shown   int       `json:"shown"`
	Options []option  `json:"options"`
	// Baselines are the runs without the move, by variant.
	Baselines map[string]*board `json:"baselines"`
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

// addLegs records the lesson's moves, and puts them on its route.
func (p *Page) addLegs(ctx context.Context) error {
	var legs []leg
	for _, l := range route.Legs(p.entry, catalog.MovesOf(p.source.Library, p.source.ID)) {
		next := leg{Variant: scene.Clean(l.Variant), Introduced: l.Introduced}
		if l.Move != nil {
			played, err := p.source.Library.(catalog.Mover).Play(ctx, p.source.ID, l.Move.Name)
			if err == nil {
				next.Game, err = gameOf(played)
			}
			if err != nil {
				return fmt.Errorf("the %s: %w", l.Move.Name, err)
			}
		}
		legs = append(legs, next)
	}
	encoded, err := json.Marshal(map[string]any{"legs": legs})
	if err == nil {
		p.lesson.Way = pack(encoded)
	}
	return err
}

func gameOf(played *catalog.Game) (g *game, err error) {
	g = &game{
		Name: played.Name, Rematch: played.Rematch, Goal: played.Goal, Given: played.Given, Action: played.Action,
		Shown: played.Shown, Baselines: map[string]*board{},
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
