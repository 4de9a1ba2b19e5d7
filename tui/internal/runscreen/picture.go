package runscreen

import (
	"context"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	model "github.com/lockstep-sim/lockstep/lessons/engine/view/layout"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/scene"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline"
	"github.com/lockstep-sim/lockstep/tui/internal/figure"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// Picture is the timeline of a game's moves, prepared for drawing. Only one goroutine may use it at a time.
type Picture struct {
	Board int
	Moves string
	Err   error // why there is nothing to draw, or nil

	layout *model.Figure
	ticks  []float64
	now    float64
	drawn  *figure.Figure // the latest, for key
	key    figureKey
}

// figureKey holds all that a picture's figure depends on.
type figureKey struct {
	theme              *looks.Theme
	lang               i18n.Lang
	width, rows, inset int
}

// Picture runs the moves of a game. It is slow, and any goroutine may call it.
func (m *Activities) Picture(ctx context.Context, board int, moves string) *Picture {
	made, err := m.Puzzle.Picture(ctx, board, moves)
	var run *scene.Run
	if err == nil {
		run, err = scene.OfRecording(made.Recording, timeline.New(made.Trace))
	}
	if err != nil {
		return &Picture{Board: board, Moves: moves, Err: err}
	}
	return &Picture{Board: board, Moves: moves, layout: model.Of(run), ticks: made.Ticks, now: made.Now}
}

// pattern returns the run whose rows the pictures of all games keep, or nil if it is too large to draw. It is the
// puzzle's shortest win, in which every lane occurs. Nothing of it is drawn.
func (m *Activities) pattern() *model.Figure {
	return m.shortest.Runs(catalog.WinRound)[0].Layout
}

// figure lays the picture out in at most some rows, as far as its lanes allow.
func (p *Picture) figure(o figure.Options, rows, inset int) *figure.Figure {
	if key := (figureKey{o.Theme, o.Lang, o.Width, rows, inset}); p.drawn == nil || p.key != key {
		o.Growing = &figure.Growing{Now: p.now, Ticks: p.ticks, Inset: inset}
		o.Spare = max(rows-figure.Height(p.layout, o), 0)
		p.drawn, p.key = figure.New(p.layout, o), key
	}
	return p.drawn
}

// violation returns the first broken rule, or nil.
func (p *Picture) violation() *scene.Violation {
	if p.Err != nil || len(p.layout.Scene.Violations) == 0 {
		return nil
	}
	return &p.layout.Scene.Violations[0]
}

// headline returns that of the present or, after a win, of the step that has broken the rule.
func (p *Picture) headline(won bool) scene.Headline {
	run := p.layout.Scene
	step := len(run.Steps) - 1
	if v := p.violation(); won && v != nil {
		step = v.Step
	}
	return run.Headlines[run.Steps[step].Headline]
}
