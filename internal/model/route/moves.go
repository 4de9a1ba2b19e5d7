package route

import (
	"fmt"

	"github.com/lockstep-sim/lockstep/internal/model/catalog"
)

func optionID(kind Kind, move string, option int) ID {
	return ID(fmt.Sprintf("%s %d %s", kind, option, move))
}

// movePart returns two screens for each option of a move: its selection, and its outcome.
func movePart(m *catalog.Move, g Game) *part {
	enter := Edge{To: optionID(KindMove, m.Name, 0), Label: labelMove}
	if m.Rematch {
		enter.Label = labelRematch
	}
	if g.Game == nil {
		s := &Screen{ID: enter.To, Kind: KindMove, Move: m.Name}
		p := chain([]*Screen{s}, enter)
		p.onward = append(p.onward, &s.Skip)
		return p
	}
	if m.Rematch { // the option that has won meets the cure
		enter.To = optionID(KindMove, m.Name, g.Shown)
	}
	shown := optionID(KindOutcome, m.Name, g.Shown)
	p := &part{enter: enter, reenter: Way{{To: enter.To, Unless: []ID{shown}}, {To: shown}}}
	add := func(kind Kind, option int) *Screen {
		s := &Screen{ID: optionID(kind, m.Name, option), Kind: kind, Move: m.Name, Option: option}
		s.Show = Way{{To: shown, Label: labelShow}}
		p.screens, p.onward = append(p.screens, s), append(p.onward, &s.Skip)
		return s
	}
	for i := range g.Options {
		selected, outcome := add(KindMove, i), add(KindOutcome, i)
		selected.Next, outcome.Back = Way{{To: outcome.ID, Label: g.Action}}, Way{{To: selected.ID}}
		outcome.Next, outcome.Signs = retries(g, i), latestFirst(g.Signs[i])
		p.back, p.onward = append(p.back, &selected.Back), append(p.onward, &outcome.Next)
	}
	return p
}

// retries leads from a miss to the next untried option until the reader has won, so that the one
// key finds the winner. If nothing wins, one try is enough.
func retries(g Game, option int) (way Way) {
	if !g.Winnable() || option == g.Shown {
		return nil
	}
	for i := 1; i < len(g.Options); i++ {
		next := (option + i) % len(g.Options)
		way = append(way, Edge{
			To: optionID(KindMove, g.Name, next), Label: labelTryAgain,
			Unless: []ID{optionID(KindOutcome, g.Name, next), optionID(KindOutcome, g.Name, g.Shown)},
		})
	}
	return way
}
