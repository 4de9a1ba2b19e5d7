package transcript

import (
	"fmt"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/sim/schedule/puzzle"
)

// puzzle writes the first board, and the stops of its shortest win.
func (t *phaseText) puzzle() {
	t.say("## ", i18n.New("Break it", "复现问题"))
	t.say("", t.Puzzle.Goal)
	t.board(0)
	t.stops(t.Rounds[catalog.WinRound])
}

// board writes a board's shortest win, or that it is safe.
func (t *phaseText) board(index int) {
	b := t.Puzzle.Boards[index]
	if b.Safe() {
		t.say("", i18n.Sprintf("%s.", "%s。", safeBoard))
		t.say("", b.Verdict)
		t.say("", t.Puzzle.LeftOut)
		return
	}
	t.say("", i18n.New("The shortest win:", "最短的复现步骤："))
	for i, told := range t.Puzzle.Tell(index, t.Puzzle.ShortestWin(index)) {
		fmt.Fprintf(t, "%d. %s\n", i+1, told.In(t.lang))
	}
	t.WriteString("\n")
	t.say("", b.Verdict)
}

var safeBoard = i18n.New("No order of the two clients' steps reaches the goal", "两个客户端的步骤怎么排，都达不成目标")

func (t *phaseText) puzzleEnding() {
	t.say("", t.Puzzle.Goal)
	for _, b := range t.Puzzle.Boards {
		outcome := puzzle.Titles[puzzle.TitleBroken]
		if b.Safe() {
			outcome = safeBoard
		}
		if !b.Deadlock.IsZero() {
			outcome = i18n.Sprintf("%s, but %s", "%s，但 %s", outcome, b.Deadlock)
		}
		t.say("- ", b.WithCaveats(i18n.Sprintf("%s: %s.", "%s：%s。", b.Label, outcome)))
	}
	t.say("", t.Puzzle.LeftOut)
}
