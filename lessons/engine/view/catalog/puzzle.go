package catalog

import (
	"context"
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/schedule/puzzle"
)

// WinRound is the key of the round that shows a puzzle's win as a timeline. It has one position.
const WinRound = "win"

// HoldRound is the name of the round in which an attack fails on a puzzle's right patch. It has one position.
// A user's file can have several right patches, so their rounds add a dash and the variant's name.
const HoldRound = "patch-holds"

// ShowsFix reports whether a round runs the right patch of a duel or of a puzzle.
func ShowsFix(round string) bool { return round == FixPhase || strings.HasPrefix(round, HoldRound) }

// Puzzle is a lesson's puzzle. Each board after the first belongs to one of the [Activities.Patches].
type Puzzle struct {
	*puzzle.Puzzle
	Sign i18n.Text // Markdown: how to recognise a win where the board does not announce it
	// Briefs has an entry for each board, or is nil.
	Briefs []Brief

	// Timeline returns the round of a win on the first board, to replace the shortest win as [WinRound].
	// It has the same number of stops, and fails if the moves do not win.
	Timeline func(ctx context.Context, moves string) (*Round, error)
	// Picture runs any moves that a game on a board has played.
	Picture func(ctx context.Context, board int, moves string) (*Picture, error)
	// RunLabel labels a [RunName] that a saved change can have as its base, although no round has it: any win, or a
	// run of a dial that the lesson once had. It returns the zero text for other names.
	RunLabel func(name string) i18n.Text
	// Scenario returns a win on any board as a file that "lockstep verify" takes, and a name for it.
	Scenario func(ctx context.Context, board int, moves string) (name, text string, err error)
	// OnServer means that the boards have run on a real database, so that such a file may need one too.
	OnServer bool
}

// Brief words a board for people who play it without its lesson. Its texts are Markdown, and each may be empty.
type Brief struct {
	Setting i18n.Text // what the lock and the clients do
	Change  i18n.Text // what a patch has changed, as a phrase such as "check with GET before the DEL"
	// Why and Fix replace the lesson's explanation of a win, and its right patch, where those need the lesson.
	Why, Fix i18n.Text
	Grades   Grades
}

// WinName returns the name of a win's round, such as "win-aatba". It spells out the moves, so that
// a link or a saved change can make the run again.
func WinName(moves string) string { return WinRound + "-" + moves }

// ParseWinName reverses [WinName].
func ParseWinName(round string) (moves string, ok bool) {
	return strings.CutPrefix(round, WinRound+"-")
}

// RoundKey returns the key of a round in [Activities.Rounds], given its name.
func RoundKey(name string) string {
	if _, ok := ParseWinName(name); ok {
		return WinRound
	}
	return name
}

// BreakingRound returns the key of the round in which the learner sees the unpatched lock break.
func (m *Activities) BreakingRound() string {
	if m.Puzzle != nil {
		return WinRound
	}
	return AttackPhase
}
