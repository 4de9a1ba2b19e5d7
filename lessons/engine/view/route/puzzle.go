package route

import (
	"fmt"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

var (
	labelTimeline  = i18n.New("see why on the timeline", "在时间线上看原因")
	labelHolds     = i18n.New("see the attack fail", "看它怎么防住的")
	labelNextPatch = i18n.New("test the next change", "试下一个改法")
	labelTempting  = i18n.New("now test a tempting change", "再试一个看似可行的改法")
)

func boardScreen(board int) *Screen {
	return &Screen{ID: ID(fmt.Sprintf("puzzle %d", board)), Kind: KindPuzzle, Board: board}
}

// puzzlePart returns the puzzle on the lock as it is, and the stops of the win. Enter leads to the last one.
func puzzlePart(d *catalog.Activities) *part {
	board := boardScreen(0)
	p := chain(append([]*Screen{board}, stopScreens(d.Rounds[catalog.WinRound])...), Edge{Label: labelAttack})
	board.Next = Way{{To: p.reenter[0].To, Label: labelTimeline}}
	return p
}

// patchedPuzzlePart returns the choice, a board for each patch, and the stops in which the right one holds.
// The reader leaves it after solving the right patch and any that is offered, in either order.
func patchedPuzzlePart(m *catalog.Activities) *part {
	choice := &Screen{ID: "mend", Kind: KindPatches, Round: catalog.WinRound}
	p := &part{screens: []*Screen{choice}, enter: Edge{To: choice.ID, Label: labelPatches}, back: []*Way{&choice.Back}}
	if slicex.Count(m.Patches, func(p catalog.Patch) bool { return p.Right }) != 1 {
		return everyPatchPart(p, len(m.Patches))
	}
	right := boardScreen(m.RightPatch() + 1).ID
	choice.Next = Way{{To: right, Label: labelShow}}
	var afterRight Way
	for i, patch := range m.Patches {
		board := boardScreen(i + 1)
		board.Back = Way{{To: choice.ID}}
		if !patch.Right {
			board.Next = Way{{To: choice.ID, Label: labelChooseAgain, Unless: []ID{right}}}
			p.onward = append(p.onward, &board.Next)
		}
		if patch.Offered {
			afterRight = append(afterRight, Edge{To: board.ID, Label: labelTempting, Unless: []ID{board.ID}})
		}
		choice.Choices = append(choice.Choices, Edge{To: board.ID, Label: labelTryPatch})
		p.screens = append(p.screens, board)
	}
	last := p.screens[m.RightPatch()+1]
	if holds := m.Rounds[catalog.HoldRound]; holds != nil { // its screens come last, because links count the others
		board, stops := last, stopScreens(holds)
		chain(append([]*Screen{board}, stops...), Edge{})
		last = stops[len(stops)-1]
		board.Next, p.screens = Way{{To: last.ID, Label: labelHolds}}, append(p.screens, stops...)
	}
	last.Next, p.reenter, p.onward = afterRight, Way{{To: last.ID}}, append(p.onward, &last.Next)
	return p
}

// everyPatchPart adds the boards to the choice among a user's patches, of which none or several may be right.
// The reader leaves it after solving all.
func everyPatchPart(p *part, patches int) *part {
	choice, first := p.screens[0], boardScreen(1).ID
	choice.Next, p.reenter = Way{{To: first, Label: labelShow}}, Way{{To: first}}
	for i := 1; i <= patches; i++ {
		board := boardScreen(i)
		board.Back = Way{{To: choice.ID}}
		for later := 1; later < patches; later++ {
			other := boardScreen((i+later-1)%patches + 1).ID
			board.Next = append(board.Next, Edge{To: other, Label: labelNextPatch, Unless: []ID{other}})
		}
		choice.Choices = append(choice.Choices, Edge{To: board.ID, Label: labelTryPatch})
		p.screens, p.onward = append(p.screens, board), append(p.onward, &board.Next)
	}
	return p
}
