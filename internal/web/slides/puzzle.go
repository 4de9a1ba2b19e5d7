package slides

import (
	"encoding/json"
	"html/template"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/web/runpage"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/agenda"
	"github.com/lockstep-sim/lockstep/sim/schedule/puzzle"
)

// game is a puzzle on a slide; see js/games.js.
type game struct {
	Goal    string      // plain text
	Text    string      // Markdown
	Verdict string      // Markdown that replaces the text at a win, or empty
	DeadEnd string      // Markdown that replaces the text when no win is left; set if Verdict is
	Data    template.JS // a [runpage.PuzzleData]
	Played  string      // the moves with which the slide opens
}

func gameStyle() string { return runpage.PuzzleStyle() + runpage.Styles(assets, "css/game.css") }

// roomGame returns a game that can play its shortest win, and explains a win.
func roomGame(p *agenda.Puzzle, lang i18n.Lang) (*game, error) {
	data, err := json.Marshal(runpage.Source{}.PuzzleData(p.Puzzle))
	return &game{
		Goal: p.Goal.In(lang), Text: p.Rules.In(lang), Data: template.JS(data),
		Verdict: p.Boards[0].Verdict.In(lang), DeadEnd: puzzle.Notes[puzzle.NoteDeadEnd].In(lang),
	}, err
}

// bareGame returns a game for an interview. It has a graph, but no hint, verdict or solution.
func bareGame(p *agenda.Puzzle, graph puzzle.Graph, text string, lang i18n.Lang) (*game, error) {
	data, err := json.Marshal(runpage.PuzzleData{
		Puzzle: puzzle.Puzzle{Moves: p.Moves, Boards: []*puzzle.Board{{Graph: graph, Names: p.Boards[0].Names}}},
		Inputs: map[string]i18n.Text{puzzle.Undo: puzzle.Inputs[puzzle.Undo], puzzle.Restart: puzzle.Inputs[puzzle.Restart]},
		States: puzzle.States, Empty: puzzle.Empty,
	})
	return &game{Goal: p.Goal.In(lang), Text: text, Data: template.JS(data)}, err
}
