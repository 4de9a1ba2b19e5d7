package puzzle

import "slices"

// leastRest is the number of remaining steps from which a game offers [PlayOut]. Fewer are as quickly played by hand.
const leastRest = 3

// OfferPlayOut lets the games on all boards offer [PlayOut]. Call it before the first game starts.
func (p *Puzzle) OfferPlayOut() {
	for _, b := range p.Boards {
		b.Rest = b.restOfGames()
	}
}

// restOfGames returns the least number of steps from each decided position to a win, and None for the others.
//
// A position is decided if every order of the clients' steps wins: it is won, or it has a step, and each of its
// steps leads to a decided position. Working back from the wins, this never reaches a position from which the
// clients can get stuck, or go round in a circle.
func (g *Graph) restOfGames() []int {
	rest := slices.Repeat([]int{None}, len(g.Positions))
	before := make([][]int, len(g.Positions))
	open := make([]int, len(g.Positions)) // the steps that are not yet known to lead to a decided position
	var queue []int
	for i, p := range g.Positions {
		if p.Won {
			rest[i], queue = 0, append(queue, i)
			continue
		}
		for _, next := range g.afterSteps(i) {
			before[next] = append(before[next], i)
			open[i]++
		}
	}
	for ; len(queue) > 0; queue = queue[1:] {
		for _, i := range before[queue[0]] {
			open[i]--
			if open[i] > 0 {
				continue
			}
			least := rest[queue[0]]
			for _, next := range g.afterSteps(i) {
				least = min(least, rest[next])
			}
			rest[i], queue = least+1, append(queue, i)
		}
	}
	return rest
}

// afterSteps returns the positions that a step of a client leads to. As in a game, a step that changes nothing,
// such as a refused retry, is no move.
func (g *Graph) afterSteps(position int) (positions []int) {
	for _, next := range g.Positions[position].Next[:len(Clients)] {
		if next != None && next != position {
			positions = append(positions, next)
		}
	}
	return positions
}

// OffersPlayOut reports whether the learner's moves have decided the game, and [PlayOut] would save several steps.
func (g *Game) OffersPlayOut() bool {
	rest := g.Board().Rest
	return rest != nil && g.moves != "" && rest[g.at()] >= leastRest
}

// playOut makes the fewest steps that win a decided game. They are ordinary moves, and do not count as help.
func (g *Game) playOut() {
	b := g.Board()
	isCloser := func(next int) bool { return next != None && b.Rest[next] == b.Rest[g.at()]-1 }
	for !g.Won() {
		step := slices.IndexFunc(b.Positions[g.at()].Next[:len(Clients)], isCloser)
		g.play(g.Moves[step].Key)
	}
}
