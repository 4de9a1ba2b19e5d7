package interview

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

func (r *round) Keys() []screen.Key { return r.keys }

func (r *round) declareKeys() []screen.Key {
	at := func(kinds ...kind) func() bool {
		return func() bool { return slices.Contains(kinds, r.turn().phase().kind) }
	}
	atPoint, atLink := at(point), func() bool { return r.link().Lesson != "" }
	moves := append(screen.LineKeys(txt.HintChoose, r.move), screen.EndKeys(r.move)...)
	for i := range moves {
		moves[i] = moves[i].Ranked(40)
		for j := range moves[i].Hints {
			moves[i].Hints[j].When = atPoint
		}
	}
	return slices.Concat(
		[]screen.Key{
			{
				Names: []string{"enter"},
				Help:  i18n.New("go on: the points, a model answer, each follow-up, the next question", "继续：要点、参考回答、各个追问、下一题"),
				Do:    r.goOn,
				Hints: []screen.Hint{
					{Rank: 10, Text: i18n.New("compare", "对照"), When: r.awaitsAnswer},
					{Rank: 10, Text: goOn, When: func() bool { return !r.awaitsAnswer() }},
				},
			},
			{
				Names: []string{" "}, Help: i18n.New("tick a point that you mentioned; open a lesson or a run", "勾出你提到的要点；打开课程或运行记录"),
				Do: r.act, Off: screen.OffIf(func() bool { return !atPoint() && !atLink() }, noAction),
				Hints: []screen.Hint{
					{Rank: 15, Text: i18n.New("tick", "勾选"), When: atPoint},
					{Rank: 15, Text: txt.HintOpen, When: atLink},
				},
			},
			{
				Names: []string{"tab", "right", "l"}, Help: i18n.New("next question", "下一题"),
				Do:    r.next,
				Hints: []screen.Hint{{Rank: 20, Text: i18n.New("next", "下一题")}},
			},
			{
				Names: []string{"shift+tab", "left", "h"}, Help: i18n.New("previous question", "上一题"),
				Do:  func() { r.at, r.scroll = r.at-1, 0 },
				Off: screen.OffIf(func() bool { return r.at == 0 }, firstCard),
			},
			{
				Names: []string{"esc", "q"}, Help: i18n.New("end the practice", "结束练习"),
				Do:    r.app.Pop,
				Hints: []screen.Hint{{Rank: 50, Text: i18n.New("end", "结束")}},
			},
		},
		moves,
		r.app.GlobalKeys(nil),
	)
}

// awaitsAnswer reports whether the next phase answers the current one.
func (r *round) awaitsAnswer() bool {
	k := r.turn().phase().kind
	return k == stepQuestion || k == followQuestion || k == question && len(r.card().Steps) == 0
}

// Mouse treats a click on an item like choosing it and pressing space, or enter if it is a question.
func (r *round) Mouse(_, y, wheel int) {
	switch i := r.sheet().itemAt(y); {
	case wheel != 0:
		r.move(wheel)
	case i == r.turn().at && r.awaitsAnswer():
		r.goOn()
	case i >= 0:
		r.goTo(i)
		r.act()
	}
}
