package player

import (
	"slices"
	"strconv"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/panel"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

var (
	hintAnswer = i18n.New("answer", "回答")
	hintShowMe = i18n.New("just show me", "直接看")
)

// ask returns the dialog of a question. The text of a stop stays above the choices.
func (p *Player) ask(q *catalog.Prediction) *dialog {
	d := p.choice(len(q.Choices), func(choice int) { p.answer(q.Event, choice) })
	d.keys = append(d.keys,
		action(i18n.New("stop asking", "不再提问"), p.toggleQuestions, "a"),
		unhinted(action(i18n.New("close the question", "关闭问题"), func() { p.recordAnswer(q.Event, skipped) }, "esc")))
	d.panel = func() *panel.Panel {
		var b *panel.Panel
		if slices.Contains(p.timeline().Stops, p.step) && p.app.Height >= roomForStop {
			b = p.newPanel("", looks.Yours)
			b.Add(p.runView().Narration(b.Measure())...)
			b.Gap()
			b.Say(q.Text, looks.Yours|cells.Bold)
		} else {
			b = p.newPanel(q.Text, looks.Yours)
		}
		for i, c := range q.Choices {
			p.addChoice(b, i, c.Text, d.keys[i].Do)
		}
		return b
	}
	return d
}

// roomForStop is the height from which a question has room for the text of its step.
const roomForStop = 20

// choice returns a dialog, without a panel, whose first n keys choose one of n answers.
func (p *Player) choice(n int, answer func(choice int)) *dialog {
	keys := append(answerKeys(n, answer),
		unhinted(action(i18n.New("give the chosen answer", "提交选中的回答"), func() {
			if p.quiz.pointer == 0 {
				p.quiz.pointer = 1
				return
			}
			answer(min(p.quiz.pointer, n) - 1)
		}, "enter")),
		action(hintShowMe, func() { answer(skipped) }, forwardKey, "l", "m"))
	return &dialog{keys: keys, asks: true, move: func(by int) { p.quiz.pointer = max(1, min(p.quiz.pointer+by, n)) }}
}

func answerKeys(n int, answer func(choice int)) []screen.Key {
	keys, digits := make([]screen.Key, n), make([]string, n)
	for i := range keys {
		digits[i] = strconv.Itoa(i + 1)
		keys[i] = unhinted(action(hintAnswer, func() { answer(i) }, digits[i]))
		if i == 0 {
			keys[i].Hints = []screen.Hint{{Rank: actionRank, Text: hintAnswer, Keys: digits}}
		}
	}
	return keys
}

func (p *Player) addChoice(b *panel.Panel, i int, text string, choose func()) {
	chosen := p.quiz.pointer == i+1
	pointer, look := b.Pointer(chosen)
	head := cells.Line{pointer, {Text: strconv.Itoa(i+1) + "  ", Look: looks.Accent | cells.Bold}}
	b.Item(head, cells.Line{{Text: text, Look: look}}, chosen, func(int) { choose() })
}
