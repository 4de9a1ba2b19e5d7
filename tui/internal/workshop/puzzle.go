package workshop

import (
	"slices"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/agenda"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/route"
	"github.com/lockstep-sim/lockstep/sim/schedule/puzzle"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

// roomTools returns the inputs that a speaker has besides the moves.
func roomTools(g *puzzle.Game) (tools []puzzle.Move) {
	for _, key := range []string{puzzle.PlayOut, puzzle.Undo, puzzle.Restart} {
		if key != puzzle.PlayOut || g.OffersPlayOut() {
			tools = append(tools, puzzle.Move{Key: key, Label: puzzle.Inputs[key]})
		}
	}
	return tools
}

// game returns the slide's puzzle after the room's moves.
func (p *presenter) game() *puzzle.Game {
	g := puzzle.NewGame(p.slide().puzzle.Puzzle, 0, "")
	for _, key := range p.played[p.at] {
		g.Press(string(key))
	}
	return g
}

func (p *presenter) play(key string) {
	g := p.game()
	g.Press(key)
	p.played[p.at], p.pages = g.Played(), nil
}

// puzzleKeys returns the moves and the tools of the slide's puzzle, or nil if it has none. Its card names them.
func (p *presenter) puzzleKeys() (keys []screen.Key) {
	if p.slide().puzzle == nil {
		return nil
	}
	for _, input := range slices.Concat(p.slide().puzzle.Moves, roomTools(p.game())) {
		keys = append(keys, screen.Unhinted(screen.Action(input.Label, func() { p.play(input.Key) }, input.Key)))
	}
	return keys
}

func (p *presenter) puzzleView(part *agenda.Part) *runscreen.View {
	g := p.game()
	card := g.Card()
	card.Tools = roomTools(g)
	v := &runscreen.View{
		Theme: p.app.Theme, Lang: p.show.Lang, Width: p.app.Width, Height: p.app.Height, Cache: &p.slide().stage.layouts,
		Lesson: catalog.Lesson{Title: part.Title}, Presenting: true, Settings: runscreen.Settings{Scroll: p.scroll()},
		Choose: func(i int) { p.play(slices.Concat(card.Moves, card.Tools)[i].Key) },
	}
	if p.slide().covered {
		v.Lesson.Title = part.Cover
	}
	v.ShowStaticScreen(&runscreen.StaticScreen{Screen: &route.Screen{Kind: route.KindPuzzle}, Game: g, Card: card})
	return v
}
