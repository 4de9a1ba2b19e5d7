package player

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

var textNotInMove = i18n.New("not during your move; n skips it", "出招时不能用；按 n 跳过这一招")

// keptInMove names the player's keys that also work in a move.
var keptInMove = []string{"enter", "pgdown", "pgup", "t", "J", "e", "p", "q"}

// turnKeys returns the keys of a move. The player's other keys say why they do nothing.
func (p *Player) turnKeys() []screen.Key {
	t := p.turn
	keys := answerKeys(len(t.Options), i18n.New("strike", "出招"), p.strike)
	keys[0].First = i18n.New("strike with that option", "用这个选项出招")
	show := action(i18n.New("show me", "看答案"), p.showMe, "tab")
	show.Hints[0].When = func() bool { return !t.Tried[t.Shown] }
	show.First = show.Help
	skip := action(i18n.New("skip", "跳过"), p.leaveMove, "n")
	skip.Hints[0].When, skip.First = show.Hints[0].When, skip.Help
	arrows := txt.HintChoose
	if t.Struck {
		arrows = hintStep
	}
	on := action(arrows, func() { p.shiftInMove(1) }, forwardKey, "l", "down", "j")
	on.Hints[0].Rank, on.Hints[0].Keys = 10, []string{"left", forwardKey}
	keys = append(keys, on, unhinted(action(arrows, func() { p.shiftInMove(-1) }, "left", "h", "up", "k")), show, skip)

	rest := slices.Clone(p.keys)
	for i := range rest {
		if k := &rest[i]; !slices.Contains(keptInMove, k.Names[0]) {
			k.Off = func() i18n.Text { return textNotInMove }
			if k.Names[0] != forwardKey {
				k.First = i18n.Text{}
			}
		}
	}
	return cover(keys, rest)
}

// shiftInMove selects the next or the previous option or, once the user has struck, step.
func (p *Player) shiftInMove(by int) {
	if t := p.turn; t.Struck {
		p.stepInMove(t.Step + by)
	} else {
		p.selectOption(t.Chosen + by)
	}
}
