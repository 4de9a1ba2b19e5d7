package player

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/panel"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

var (
	textAnswer     = i18n.New("Answer: %s", "答案：%s")
	textRight      = i18n.New("Right.", "答对了。")
	textYourAnswer = i18n.New("Your answer: %s", "你的回答：%s")
	textRightIn    = i18n.New("With %s your answer is right. Press v to see it.", "在 %s 中你的回答是对的，按 v 查看。")
	textWatch      = i18n.New("Go on to see the answer", "往下看，答案稍后揭晓")
)

// answer takes the user's choice and shows the decisive step. The right answer waits for
// the step that explains it.
func (p *Player) answer(step, choice int) {
	p.recordAnswer(step, choice)
	if id := p.questionID(step); !slices.Contains(p.quiz.unrevealed, id) {
		p.quiz.unrevealed = append(p.quiz.unrevealed, id)
	}
	if p.MoveTo(step); p.dialog != nil {
		return
	}
	p.open(&dialog{keys: p.onwardKeys(), panel: func() *panel.Panel {
		b := p.newPanel(p.tr(textWatch), looks.Title)
		if choice != skipped {
			b.Remark(p.tr(textYourAnswer, p.predictionOf(step).Choices[choice].Text), looks.Yours)
		}
		b.Add(p.runView().Narration(b.Measure())...)
		return b
	}})
}

// revealAnswer opens an answer that is due at the cursor, and reports whether there was one.
func (p *Player) revealAnswer() bool {
	for _, q := range p.predictions() {
		id := p.questionID(q.Event)
		choice, answered := p.quiz.answers[id]
		i := slices.Index(p.quiz.unrevealed, id)
		if i < 0 || !answered || catalog.AnswerStep(&q) != p.step || p.dialog != nil || p.comparing || !p.asks() {
			continue
		}
		p.quiz.unrevealed = slices.Delete(p.quiz.unrevealed, i, i+1)
		keys := p.onwardKeys()
		if other := p.rightIn(&q, choice); other != "" {
			see := func() { p.seeAnswer(p.predictionOf(q.Event), other) }
			keys = append(keys, action(i18n.New("see your answer happen", "看看你的回答何时成立"), see, variantKey))
		} else {
			flip := p.dismissing(p.flipKey())
			flip.Hints = []screen.Hint{{Rank: actionRank, Text: hintVariant}}
			keys = append(keys, flip)
		}
		p.open(&dialog{keys: keys, panel: func() *panel.Panel { return p.answerPanel(p.predictionOf(q.Event), choice) }})
		return true
	}
	return false
}

// onwardKeys close an answer and move on, unless another answer or question is due.
func (p *Player) onwardKeys() []screen.Key {
	onward := func(move func()) func() {
		return func() {
			if p.closeDialog(); !p.revealAnswer() && p.question() == nil {
				move()
			}
		}
	}
	return []screen.Key{
		action(hintNext, onward(p.forward), forwardKey, "l"),
		action(hintNextStop, onward(p.toNextStop), "m", "enter"),
		unhinted(action(i18n.New("close the answer", "关闭答案"), p.closeDialog, "esc")),
	}
}

// rightIn returns a variant in which a wrong choice is right, or "".
func (p *Player) rightIn(q *catalog.Prediction, choice int) string {
	if choice == skipped || choice == q.Answer {
		return ""
	}
	for _, name := range q.Choices[choice].Variants {
		if _, ok := catalog.FindVariant(p.lesson, name); ok && name != p.variant {
			return name
		}
	}
	return ""
}

// seeAnswer shows how another variant answers the question.
func (p *Player) seeAnswer(q *catalog.Prediction, variant string) {
	if p.app.Count > 0 {
		p.nextOrNthVariant()
		return
	}
	p.switchTo(variant, func() {
		if same := p.sameQuestion(q, p.run); same != nil {
			p.place(catalog.AnswerStep(same), p.part())
		}
	})
}

func (p *Player) answerPanel(q *catalog.Prediction, choice int) *panel.Panel {
	b := p.newPanel(p.tr(textAnswer, q.Choices[q.Answer].Text), looks.Title)
	if choice != skipped {
		p.addVerdict(b, choice == q.Answer, q.Choices[choice].Text)
	}
	if catalog.AnswerStep(q) > q.Event {
		b.Say(q.Text, looks.Dim)
	}
	b.Add(p.runView().Narration(b.Measure())...)
	if other := p.rightIn(q, choice); other != "" {
		b.Gap()
		b.Say(p.tr(textRightIn, other), looks.Yours)
	}
	return b
}

// addVerdict says whether the user's answer was right.
func (p *Player) addVerdict(b *panel.Panel, right bool, answer string) {
	if right {
		b.Remark(p.app.Theme.Sign.Yes+" "+p.tr(textRight), looks.Good|cells.Bold)
	} else {
		b.Remark(p.tr(textYourAnswer, answer), looks.Yours)
	}
}
