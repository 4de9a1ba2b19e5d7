package interview

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/uitext"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

var (
	typeSeconds = i18n.New("Type your prediction first, in whole seconds.", "请先输入你的预测，写整数秒。")
	tickClients = i18n.New("First tick one client or more with %s, or press n for nobody.", "请先按 %s 勾选客户端，可多选；没有人就按 n。")
	nobody      = i18n.New("nobody", "没有人")
	noWayBack   = i18n.New("there is no way back from here", "这里不能再后退")
	codeShows   = i18n.New("the code is on the screen", "代码已经在屏幕上")
	lessonLater = i18n.New("the lesson tells the answer: predict both runs first", "课程里有答案，请先预测完两次运行")
)

func (p *practice) Keys() []screen.Key {
	t, leave := p.task(), endKey(p.app)
	if p.showsCode() && p.recalled {
		leave = screen.BackKey(p.toggleCode, "esc", "q")
	}
	return slices.Concat(p.answerKeys(), []screen.Key{
		{
			Names: []string{"enter", "right", "l"}, Help: uitext.GoOn, Do: p.goOn,
			Hints: []screen.Hint{{Rank: 10, Text: p.enterHint()}},
		},
		{
			Names: []string{"left", "h"}, Help: i18n.New("the previous screen of this task", "本题的上一屏"),
			Do:    func() { p.goTo(p.stage - 1) },
			Off:   screen.OffIf(func() bool { return !p.canGoBack() }, noWayBack),
			Hints: []screen.Hint{{Rank: 60, Text: i18n.New("back", "上一屏")}},
		},
		{
			Names: []string{"c"}, Help: i18n.New("show or hide the code", "显示或收起代码"),
			Do: p.toggleCode, Off: screen.OffIf(p.codeIsBeside, codeShows),
			Hints: []screen.Hint{{Rank: 20, Text: uitext.Code, When: func() bool { return !p.readsCode }}},
		},
		{
			Names: []string{"space"}, Help: seeLesson,
			Do:    func() { p.app.OpenLesson(t.Lesson) },
			Off:   screen.OffIf(func() bool { return !t.marked }, lessonLater),
			Hints: []screen.Hint{{Rank: 25, Text: seeLesson}},
		},
		{
			Names: []string{"tab"}, Help: i18n.New("next task", "下一题"), Do: p.next,
			Hints: []screen.Hint{{Rank: 30, Text: i18n.New("skip", "跳过"), When: func() bool { return !t.marked }}},
		},
		leave,
	}, scrollKeys(p.scrollBy, p.sheet), p.app.GlobalKeys(nil))
}

// enterHint says what enter leads to.
func (p *practice) enterHint() i18n.Text {
	switch {
	case p.showsCode() || p.atEnd() || p.sheet().below() > 0:
		return uitext.GoOn
	case p.stage == predicting:
		return i18n.New("run 2", "第 2 次运行")
	case p.stage < ended:
		return i18n.New("see both ends", "看结果")
	case !p.atLastStage():
		return i18n.New("the answer", "看答案")
	case p.at+1 < len(p.attempts):
		return i18n.New("next task", "下一题")
	}
	return i18n.New("your result", "看成绩")
}

// answerKeys returns the keys that enter a prediction, while the screen takes one.
func (p *practice) answerKeys() (keys []screen.Key) {
	if !p.asks() {
		return nil
	}
	clients := p.task().Clients
	if clients == nil {
		for digit := range strings.SplitSeq("0123456789.", "") {
			keys = append(keys, screen.Key{Names: []string{digit}, Do: func() { p.typeDigit(digit) }})
		}
		keys[0].Help = i18n.New("to 9: type the seconds", "到 9：输入秒数")
		keys[0].Hints = []screen.Hint{{Rank: 5, Text: i18n.New("seconds", "秒数"), Keys: []string{"0-9"}}}
		return append(keys, screen.Key{
			Names: []string{"backspace"}, Help: i18n.New("delete a digit", "删除一位"), Do: p.deleteDigit,
		})
	}
	for _, c := range clients {
		keys = append(keys, screen.Key{
			Names: []string{strings.ToLower(c), c}, Help: i18n.Sprintf("tick or untick %s", "勾选或取消 %s", c),
			Do: func() { p.toggle(c) },
		})
	}
	keys[0].Hints = []screen.Hint{{Rank: 5, Text: i18n.New("tick", "勾选"), Keys: append(p.clientKeys(), "n")}}
	return append(keys, screen.Key{Names: []string{"n"}, Help: nobody, Do: p.toggleNobody})
}

func (p *practice) clientKeys() []string { return slicex.Map(p.task().Clients, strings.ToLower) }

func (p *practice) howToAnswer() string {
	if p.task().Clients == nil {
		return typeSeconds.In(p.app.Lang)
	}
	return tickClients.Format(p.app.Lang, strings.Join(p.clientKeys(), "/"))
}

// Mouse scrolls, and a click on a box ticks it.
func (p *practice) Mouse(x, y, wheel int) {
	clients := p.task().Clients
	if wheel != 0 {
		p.scrollBy(wheel)
		return
	}
	if !p.asks() || clients == nil {
		return
	}
	s := p.sheet()
	top, _ := s.view()
	x -= p.left() + 1 + answerIndent
	if top+y != len(s.lines) || x < 0 { // the boxes are the last line
		return
	}
	if i := x / boxWidth; i < len(clients) {
		p.toggle(clients[i])
	} else if i == len(clients) {
		p.toggleNobody()
	}
}
