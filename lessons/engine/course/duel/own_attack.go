package duel

import (
	"context"
	"slices"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/sim/inspect"
	"github.com/lockstep-sim/lockstep/sim/schedule/puzzle"
)

// order is a way to play a user's safe board, so that its fix has something to do.
type order struct {
	opening string    // the first moves
	say     i18n.Text // narrates the run; the operand is the rule
	verdict i18n.Text // joins the board's verdict and the safeguard
}

var takingTurns = order{
	say:     i18n.New("The clients take turns at each step, and the rule `%s` holds.", "双方你一步、我一步，规则 `%s` 始终成立。"),
	verdict: i18n.New("%s If the clients take turns at each step: %s", "%s如果双方你一步、我一步：%s"),
}

func oldAttack(p *puzzle.Puzzle) order {
	return order{
		opening: p.ShortestWin(0),
		say:     i18n.New("The attack fails, and the rule `%s` holds.", "这次没能复现，规则 `%s` 始终成立。"),
		verdict: i18n.New("%s Under the old attack: %s", "%s再按原来的步骤走：%s"),
	}
}

// heldRound returns a round that shows the fix of a user's safe board at work, and gives the board its moves and its
// stop. On other steps, the moves of the old attack may only run one client after the other. The clients then take
// turns instead. If that shows no safeguard either, it returns nil.
func (r *rules) heldRound(
	ctx context.Context, p *puzzle.Puzzle, index int, texts map[i18n.Lang]catalog.Explanations,
) (*catalog.Round, error) {
	b := &r.Puzzle.Boards[index]
	for _, o := range []order{oldAttack(p), takingTurns} {
		b.Moves, b.verdict = playOut(p, index, o.opening), o.verdict
		b.Stops = []stop{{At: atSafeguard, Say: o.say.With(goalOf(r.boards[index]))}}
		round, run, err := r.timeline(ctx, index, b.Moves, texts)
		if err != nil {
			return nil, err
		}
		s := inspect.SafeguardOf(run.Trace)
		_, loss := inspect.FirstLoss(run.Trace, run.Trace.Len())
		if s.Contested(run.Trace) || loss != nil || o == takingTurns && s.Step() > 0 {
			return round, nil
		}
	}
	b.Moves, b.Stops = "", nil
	return nil, nil
}

// playOut returns the moves of an opening that take effect on a board, followed by those that let both clients
// finish. They take turns, and time passes only when neither can move.
func playOut(p *puzzle.Puzzle, board int, opening string) (moves string) {
	b, path := p.Boards[board], []int{0}
	play := func(key string) bool {
		move := slices.IndexFunc(p.Moves, func(m puzzle.Move) bool { return m.Key == key })
		if move < 0 {
			return false
		}
		next := b.Positions[path[len(path)-1]].Next[move]
		if next == puzzle.None || slices.Contains(path, next) {
			return false
		}
		path, moves = append(path, next), moves+key
		return true
	}
	for _, key := range opening {
		play(string(key))
	}
	isBusy := func(column int) bool {
		return b.Columns[column].State != puzzle.Finished && b.Columns[column].State != puzzle.Crashed
	}
	for slices.ContainsFunc(b.Positions[path[len(path)-1]].Columns[:], isBusy) {
		movedA, movedB := play(puzzle.StepA), play(puzzle.StepB)
		moved := movedA || movedB || play(puzzle.Wait)
		if !moved {
			break
		}
	}
	return moves
}
