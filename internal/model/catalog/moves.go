package catalog

import (
	"context"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
)

// Mover is a [Library] with moves: challenges in which the learner picks the fault.
type Mover interface {
	// Moves lists a lesson's moves in order. It runs nothing, and returns nil for most lessons.
	Moves(id string) []Move

	// Play makes all runs of a lesson's move, so it must not block a screen. It fails for an
	// unknown name.
	Play(ctx context.Context, id, name string) (*Game, error)
}

// MovesOf returns a lesson's moves, or nil if the library has none.
func MovesOf(lib Library, id string) []Move {
	if mover, ok := lib.(Mover); ok {
		return mover.Moves(id)
	}
	return nil
}

// Move names a challenge and its position on the route; see route.Legs.
type Move struct {
	Name    string // "move" or "rematch"; no variant has such a name
	Variant string // the variant that the learner attacks
	Before  string // the variant that the move precedes; empty if it precedes the ending
	Rematch bool   // the lesson's first move meets the cure, so no option wins
}

// Game is a move with the runs of all its options. Its texts are plain text. It is not changed
// once Play has returned it.
type Game struct {
	Move
	Goal   i18n.Text // such as "Crash A once, so that B never gets the lock."
	Given  i18n.Text // what the learner must know in order to choose
	Action i18n.Text // labels the key or button that strikes, such as "crash A here"
	// HideCauses means that gauges and watches would give the answer away, so baselines omit them.
	HideCauses bool
	Options    []Outcome // two to five
	// Shown is the index of the option for "show me": the one that wins or, in a rematch, its
	// equivalent. A rematch opens with that option selected, a first move with the first option.
	Shown int
}

// Outcome is an option of a [Game], and what happens if the learner picks it.
type Outcome struct {
	Label i18n.Text // such as "before EXPIRE" or "15 s"
	// Baseline is the run without the move, in which the learner sees the Place. Options that
	// attack the same variant share it.
	Baseline *Recording
	Place    Place
	// Recording is the run with the move. It has no narration, and its last step shows the result.
	Recording *Recording
	Wins      bool      // the run meets the move's goal
	Result    i18n.Text // takes the goal's place, such as "The lock survived: B has it at 31.008 s."
	Why       i18n.Text // one or two short sentences
}

// Place is where an option strikes. The baseline has a marked step at From, and one at To.
type Place struct {
	Actor    string        // the lane of a client or a node
	From, To time.Duration // virtual times; equal unless the option is a length
}

// RequestMark begins the name of a mark whose request a baseline draws, because places refer to it.
const RequestMark = "move-request-"

// Title returns the heading of an option's verdict.
func (g *Game) Title(option int) i18n.Text {
	switch {
	case g.Options[option].Wins:
		return i18n.New("That did it", "得手了")
	case g.Winnable():
		return i18n.New("Not this time", "这次没成")
	}
	return i18n.Sprintf("The fix holds against all %d", "改过之后，这 %d 招都不灵了", len(g.Options))
}

// Winnable reports whether any option wins. If none does, one try is enough to go on.
func (g *Game) Winnable() bool {
	return slices.ContainsFunc(g.Options, func(o Outcome) bool { return o.Wins })
}
