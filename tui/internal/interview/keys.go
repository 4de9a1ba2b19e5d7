package interview

import (
	"slices"
	"strconv"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/uitext"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

func (r *round) Keys() []screen.Key { return r.keys }

func (r *round) declareKeys() []screen.Key {
	atLink := func() bool { return r.link().Lesson != "" }
	moves := append(screen.LineKeys(txt.HintChoose, r.move), screen.EndKeys(r.move)...)
	moves = slicex.Map(moves, func(k screen.Key) screen.Key { return k.Ranked(40) })
	return slices.Concat(
		[]screen.Key{
			{
				Names: []string{"enter"},
				Help:  i18n.New("go on: the points, a model answer, each follow-up, the next question", "继续：要点、参考回答、各个追问、下一题"),
				Do:    r.goOn,
				Hints: []screen.Hint{
					{Rank: 10, Text: i18n.New("compare", "对照"), When: r.awaitsAnswer},
					{Rank: 10, Text: uitext.GoOn, When: func() bool { return !r.awaitsAnswer() }},
				},
			},
			{
				Names: []string{"space"}, Help: i18n.New("open the lesson or the run of the chosen answer", "打开所选回答对应的课程或运行记录"),
				Do: r.openLink, Off: screen.OffIf(func() bool { return !atLink() }, noAction),
				Hints: []screen.Hint{{Rank: 15, Text: txt.HintOpen, When: atLink}},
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
			endKey(r.app),
		},
		r.scoreKeys(),
		moves,
		r.app.GlobalKeys(nil),
	)
}

func endKey(app *screen.App) screen.Key {
	return screen.Key{
		Names: []string{"esc", "q"}, Help: i18n.New("end the practice", "结束练习"),
		Do:    app.Pop,
		Hints: []screen.Hint{{Rank: 50, Text: i18n.New("end", "结束")}},
	}
}

// scrollKeys returns the keys that scroll a sheet. The footer mentions them if the sheet is too tall.
func scrollKeys(scrollBy func(int), current func() *sheet) []screen.Key {
	keys := screen.LineKeys(i18n.New("scroll", "滚动"), scrollBy)
	keys[0].Hints[0].Rank = 15
	keys[0].Hints[0].When = func() bool { return current().scrolled(screen.Far) > 0 }
	return append(keys, screen.EndKeys(scrollBy)...)
}

// scoreKeys returns a key for each number of points. All cards have equally many.
func (r *round) scoreKeys() (keys []screen.Key) {
	most := len(r.card().Points)
	for n := range most + 1 {
		keys = append(keys, screen.Key{
			Names: []string{strconv.Itoa(n)}, Help: i18n.Sprintf("score: you had %d of the points", "计分：答出了 %d 条要点", n),
			Do:  func() { r.score(n) },
			Off: screen.OffIf(func() bool { return r.turn().passage().kind < points }, tooEarly),
		})
	}
	keys[0].Hints = []screen.Hint{{
		Rank: 5, Text: i18n.New("score", "计分"),
		Keys: []string{"0-" + strconv.Itoa(most)}, When: func() bool { return !r.turn().scored },
	}}
	return keys
}

// awaitsAnswer reports whether the next passage answers the current one.
func (r *round) awaitsAnswer() bool {
	k := r.turn().passage().kind
	return k == followQuestion || k == question
}

// Mouse treats a click on an item like choosing it and pressing space, or enter if it is a question.
// A click on a number scores.
func (r *round) Mouse(x, y, wheel int) {
	switch i := r.sheet().itemAt(y); {
	case wheel != 0:
		r.move(wheel)
	case i == r.index(points, 0):
		if n := (x - numbersColumn) / numberWidth; x >= numbersColumn && n <= len(r.card().Points) {
			r.score(n)
		}
	case i == r.turn().at && r.awaitsAnswer():
		r.goOn()
	case i >= 0:
		r.goTo(i)
		r.openLink()
	}
}
