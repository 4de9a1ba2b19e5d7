package player

import (
	"maps"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
)

// skipsBeforeHint is the number of questions skipped in a row before the player mentions
// how to turn them off.
const skipsBeforeHint = 3

// skipped stands for the answer to a question that the user passed over.
const skipped = -1

var (
	textQuestionsOn  = i18n.New("Questions are on, in all lessons.", "已开启提问，对所有课生效。")
	textQuestionsOff = i18n.New("Questions are off, in all lessons. Press a to turn them on again.", "已关闭提问，对所有课生效。按 a 重新开启。")
	textSkipping     = i18n.New("Prefer to just watch? Press a to turn the questions off.", "只想看看？按 a 可以关闭提问。")
)

type questionID struct {
	run  runID
	step int
}

// quiz holds the user's answers in one lesson.
type quiz struct {
	answers    map[questionID]int // the index of a choice, or skipped
	unrevealed []questionID       // answered, but the cursor has yet to reach the explanation
	pointer    int                // the choice that the arrows are on, from 1; 0 for none
}

// skips counts the questions skipped in a row, across lessons.
type skips struct {
	inRow  int
	hinted bool
}

func (p *Player) asks() bool { return p.app.Progress.Settings().Questions }

// toggleQuestions turns questions on or off. Skipped ones are then asked again.
func (p *Player) toggleQuestions() {
	p.app.Progress.SetQuestions(!p.asks())
	maps.DeleteFunc(p.quiz.answers, func(_ questionID, choice int) bool { return choice == skipped })
	if p.asks() {
		p.notify(textQuestionsOn)
	} else {
		p.notify(textQuestionsOff)
	}
}

func (p *Player) predictions() []catalog.Prediction { return p.run.Text(p.app.Lang).Predictions }

// predictionOf returns the question about a step, or nil.
func (p *Player) predictionOf(step int) *catalog.Prediction {
	for _, q := range p.predictions() {
		if q.Event == step {
			return &q
		}
	}
	return nil
}

// sameQuestion returns the same question in another run. It returns nil if there is none, or if q
// is nil.
func (p *Player) sameQuestion(q *catalog.Prediction, run *loaded) *catalog.Prediction {
	for _, other := range run.Text(p.app.Lang).Predictions {
		if q != nil && other.Mark == q.Mark && other.Text == q.Text {
			return &other
		}
	}
	return nil
}

func (p *Player) questionID(step int) questionID { return questionID{idOf(p.run.setup), step} }

// pending reports whether the question about a step is still to be asked. A presenter is
// asked every time.
func (p *Player) pending(step int) bool {
	_, done := p.quiz.answers[p.questionID(step)]
	return p.asks() && !p.comparing && (!done || p.presenting)
}

// question returns the question to ask at the cursor, or nil.
func (p *Player) question() *catalog.Prediction {
	if q := p.predictionOf(p.step + 1); q != nil && p.pending(q.Event) {
		return q
	}
	return nil
}

// nextStop returns the stop after or before a step, or -1. Pending questions and their
// answers are stops too, but on the way back only for a presenter.
func (p *Player) nextStop(step, direction int) int {
	next := p.timeline().NextStop(step, direction)
	for _, q := range p.predictions() {
		if !p.pending(q.Event) || direction < 0 && !p.presenting {
			continue
		}
		for _, stop := range []int{q.Event - 1, q.Event} {
			if (stop-step)*direction > 0 && (next < 0 || (next-stop)*direction > 0) {
				next = stop
			}
		}
	}
	return next
}

// recordAnswer records what the user made of the question about a step.
func (p *Player) recordAnswer(step, choice int) {
	p.quiz.answers[p.questionID(step)] = choice
	s := &p.loader.skips
	if choice != skipped {
		s.inRow = 0
		return
	}
	if s.inRow++; s.inRow == skipsBeforeHint && !s.hinted {
		s.hinted = true
		p.notify(textSkipping)
	}
}

// score counts the run's answered questions and the right answers among them.
func (p *Player) score() (right, answered int) {
	for _, q := range p.predictions() {
		if choice, ok := p.quiz.answers[p.questionID(q.Event)]; ok && choice != skipped {
			answered++
			if choice == q.Answer {
				right++
			}
		}
	}
	return right, answered
}
