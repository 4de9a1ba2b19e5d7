package puzzle

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
)

// The keys of the moves. A list of moves is a string of them.
const (
	StepA = "a"
	StepB = "b"
	Wait  = "t" // time passes, and nobody moves
	Crash = "x" // A's process ends

	WaitAlmost = "e" // like Wait, but it ends just before something runs out
	FreezeWork = "z" // like Wait, but it also freezes a client at its work

	Quit         = Crash // A gives up its place in the queue
	Disconnect   = "d"   // the connection of A's lock breaks
	KillPrimary  = "k"
	StepReplica1 = "1"
	StepReplica2 = "2"
	FailRenewal  = "f" // like Wait, and A's renewal gets an error
	DropRenewal  = "g" // like Wait, and A's renewal gets no answer
	EndSession   = "o" // the store ends A's session
)

// Puzzle is a goal with the locks on which to reach it. It never changes once a game has started.
type Puzzle struct {
	Goal  i18n.Text `json:"goal"`
	Rules i18n.Text `json:"rules"` // Markdown: what the learner needs to know to play
	Moves []Move    `json:"moves"` // the first two step the clients
	// LeftOut is Markdown. It names the faults that no move offers, so that "safe" says nothing about them.
	LeftOut i18n.Text `json:"leftOut"`
	// Boards has the lock as it is, and then one for each of the lesson's patches, in their order.
	Boards []*Board `json:"boards"`
}

// Move is something that the learner can do to the clients.
type Move struct {
	Key   string    `json:"key"`
	Label i18n.Text `json:"label"`
}

// Board is a puzzle with one lock. Make one with [NewBoard].
type Board struct {
	Graph
	ToWin   []int     `json:"toWin"`   // see [Graph.Distances]
	Label   i18n.Text `json:"label"`   // names the lock
	Idea    i18n.Text `json:"idea"`    // Markdown: the first hint, which names no move
	Verdict i18n.Text `json:"verdict"` // Markdown: why it breaks, or why it is safe
	// Rules replaces those of the puzzle. Only the boards of a user's file have it.
	Rules i18n.Text `json:"rules,omitzero"`
	// Names has what a user's file calls A and B. It is empty if the file calls them that.
	Names [2]string `json:"names,omitzero"`
	// Rest has the number of steps left at each position from which every order of steps wins, and None at the
	// others. It is nil without [Puzzle.OfferPlayOut].
	Rest []int `json:"rest,omitempty"`
	// Remarks are zero, except on a safe board of a user's file. Its Verdict contains them.
	Remarks `json:"-"`
}

// Remarks qualify the verdict on a board without a win. They are plain text without words of the user.
type Remarks struct {
	// Deadlock is a clause that names a step which can fail with a deadlock, or zero.
	Deadlock i18n.Text `json:"deadlock,omitzero"`
	// Caveats has a sentence for each statement that always fails, and for a timeout that never runs out.
	Caveats []i18n.Text `json:"caveats,omitempty"`
}

// WithCaveats returns a verdict's sentence, followed by the caveats.
func (r Remarks) WithCaveats(verdict i18n.Text) i18n.Text {
	return i18n.Join(i18n.New(" ", ""), append([]i18n.Text{verdict}, r.Caveats...)...)
}

// NewBoard returns the board of a graph, without its texts.
func NewBoard(g Graph) *Board { return &Board{Graph: g, ToWin: g.Distances()} }

// Safe reports whether no position wins.
func (b *Board) Safe() bool { return b.ToWin[0] == None }

// Best returns the index of a move that leads closer to a win, or None. It prefers one after which a client is
// [Overdue], because slow work is a likelier story than a frozen process, and otherwise takes the first.
func (b *Board) Best(position int) int {
	isCloser := func(next int) bool {
		return next != None && b.ToWin[position] > 0 && b.ToWin[next] == b.ToWin[position]-1
	}
	isOverdue := func(column int) bool { return b.Columns[column].State == Overdue }
	moves := b.Positions[position].Next
	for i, next := range moves {
		if isCloser(next) && slices.ContainsFunc(b.Positions[next].Columns[:], isOverdue) {
			return i
		}
	}
	return slices.IndexFunc(moves, isCloser)
}

// ShortestWin returns the keys of a shortest win on a board, or "" if it is safe.
func (p *Puzzle) ShortestWin(board int) (moves string) {
	b := p.Boards[board]
	for at := 0; b.Best(at) != None; at = b.Positions[at].Next[b.Best(at)] {
		moves += p.Moves[b.Best(at)].Key
	}
	return moves
}

// SwappedWins reports whether a board's shortest win also wins if A and B trade their steps.
func (p *Puzzle) SwappedWins(board int) bool {
	g := NewGame(p, board, "")
	for _, key := range strings.NewReplacer(StepA, StepB, StepB, StepA).Replace(p.ShortestWin(board)) {
		g.Press(string(key))
	}
	return g.Won()
}

// Tempting returns the patched board that is hardest to break, or None if none breaks.
func (p *Puzzle) Tempting() int {
	tempting, longest := None, 0
	for i, b := range p.Boards {
		if i > 0 && b.ToWin[0] > longest {
			tempting, longest = i, b.ToWin[0]
		}
	}
	return tempting
}

// move returns the index of the move with a key, or None.
func (p *Puzzle) move(key string) int {
	return slices.IndexFunc(p.Moves, func(m Move) bool { return m.Key == key })
}
