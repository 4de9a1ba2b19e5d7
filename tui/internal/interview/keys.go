package interview

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

func (r *round) Keys() []screen.Key { return r.keys }

func (r *round) declareKeys() []screen.Key {
	when := func(a action) func() bool { return func() bool { return r.action() == a } }
	moves := append(screen.LineKeys(txt.HintChoose, r.move), screen.EndKeys(r.move)...)
	for i := range moves {
		moves[i] = moves[i].Ranked(40)
		moves[i].Off = r.needsPoints
	}
	return slices.Concat(
		[]screen.Key{
			{
				Names: []string{"enter"}, Help: i18n.New("go on: the points, each follow-up, the next question", "继续：要点、各个追问、下一题"),
				Do: r.goOn,
				Hints: []screen.Hint{
					{Rank: 10, Text: i18n.New("compare", "对照"), When: when(compare)},
					{Rank: 10, Text: i18n.New("show", "看答案"), When: when(showAnswer)},
					{Rank: 10, Text: i18n.New("go on", "继续"), When: func() bool { return r.action() == tick || r.action() == openRun }},
				},
			},
			{
				Names: []string{" "}, Help: i18n.New("tick a point that you mentioned; open a lesson or a run", "勾出你提到的要点；打开课程或运行记录"),
				Do: r.act, Off: r.needsPoints,
				Hints: []screen.Hint{
					{Rank: 15, Text: i18n.New("tick", "勾选"), When: when(tick)},
					{Rank: 15, Text: txt.HintOpen, When: when(openRun)},
				},
			},
			{
				Names: []string{"tab", "right", "l"}, Help: i18n.New("next question", "下一题"),
				Do:    r.next,
				Hints: []screen.Hint{{Rank: 20, Text: i18n.New("next", "下一题")}},
			},
			{
				Names: []string{"shift+tab", "left", "h"}, Help: i18n.New("previous question", "上一题"),
				Do:  func() { r.at-- },
				Off: screen.OffIf(func() bool { return r.at == 0 }, firstCard),
			},
			{
				Names: []string{"a"}, Help: i18n.New("ask this again after five others, and next time", "隔五题再问一次，下次练习也问"),
				Do:    r.postpone,
				Hints: []screen.Hint{{Rank: 30, Text: i18n.New("again later", "稍后再问")}},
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

func (r *round) needsPoints() i18n.Text {
	if !r.turn().revealed {
		return compareFirst
	}
	return i18n.Text{}
}

// Mouse treats a click on an item like choosing it and pressing space.
func (r *round) Mouse(_, y, wheel int) {
	if wheel != 0 {
		r.move(wheel)
	} else if i := r.sheet().itemAt(y); i >= 0 {
		r.turn().chosen = i
		r.act()
	}
}
