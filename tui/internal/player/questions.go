package player

import (
	"maps"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/tui/internal/progress"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
)

// skipsBeforeHint is the number of questions skipped in a row before the player mentions
// how to turn them off.
const skipsBeforeHint = 3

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
	answers map[questionID]int // the index of a choice, or runscreen.Skipped
	first   map[questionID]int // the choices that count
	pointer int                // the choice that the arrows are on, from 1; 0 for none
	mended  bool               // the user has chosen the right patch unaided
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
	maps.DeleteFunc(p.quiz.answers, func(_ questionID, choice int) bool { return choice == runscreen.Skipped })
	p.setAsking(p.run != nil && p.pending(p.step+1) && !p.restsAt(p.step))
	if p.asks() {
		p.notify(textQuestionsOn)
	} else {
		p.notify(textQuestionsOff)
	}
}

func (p *Player) predictions() []catalog.Prediction { return p.run.Text(p.app.Lang).Predictions }

// predictionOf returns the question about a step, or nil if there is none or it is an aside.
func (p *Player) predictionOf(step int) *catalog.Prediction {
	return slicex.FindPointer(p.predictions(), func(q *catalog.Prediction) bool { return q.Event == step && !q.Aside })
}

// sameQuestion returns the same question in another run. It returns nil if there is none, or if q
// is nil.
func (p *Player) sameQuestion(q *catalog.Prediction, run *loaded) *catalog.Prediction {
	if q == nil {
		return nil
	}
	others := run.Text(p.app.Lang).Predictions
	for i, other := range others {
		if other.Mark == q.Mark && other.Text == q.Text {
			return &others[i]
		}
	}
	return nil
}

func (p *Player) questionID(step int) questionID { return questionID{idOf(p.run.setup), step} }

// pending reports whether there is a question about a step that is still to be asked. A
// presenter is asked every time.
func (p *Player) pending(step int) bool {
	_, done := p.quiz.answers[p.questionID(step)]
	return p.asks() && (!done || p.presenting()) && p.predictionOf(step) != nil
}

// question returns the open question, or nil.
func (p *Player) question() *catalog.Prediction {
	if p.mode != guessing || !p.asks() || p.search.Active {
		return nil
	}
	return p.predictionOf(p.step + 1)
}

// recordAnswer records what the user made of the open question. Skipping it on a second visit
// keeps the earlier answer.
func (p *Player) recordAnswer(choice int) {
	id, s := p.questionID(p.step+1), &p.loader.skips
	if _, done := p.quiz.answers[id]; done && choice == runscreen.Skipped {
		return
	}
	p.quiz.answers[id] = choice
	if choice != runscreen.Skipped {
		s.inRow = 0
		if _, answered := p.quiz.first[id]; !answered {
			p.quiz.first[id] = choice
		}
		p.keepAnswer(choice)
		return
	}
	if s.inRow++; s.inRow == skipsBeforeHint && !s.hinted && !p.presenting() {
		s.hinted = true
		p.notify(textSkipping)
	}
}

// keepAnswer adds an answer on the route to the user's score. An audience's answers do not count.
func (p *Player) keepAnswer(choice int) {
	q := p.predictionOf(p.step + 1)
	if q != nil && q.Mark != "" && !p.presenting() && slices.Contains(p.route(), p.variant) {
		p.app.Progress.Answer(p.lesson.ID, p.scoreName(q), choice == q.Answer)
	}
}

// settle counts wrong answers as corrected if the route does not ask their questions. Otherwise
// the score would recommend the lesson for ever.
func (p *Player) settle(offRoute func(question string) bool) {
	for name, guess := range p.app.Progress.Lesson(p.lesson.ID).Answers {
		if guess == progress.Wrong && name != catalog.PatchLeg && offRoute(name) {
			p.app.Progress.Answer(p.lesson.ID, name, true)
		}
	}
}

// isUnasked reports whether a question of the progress file is off the route, as far as the shown variant can tell.
func (p *Player) isUnasked(name string) bool {
	if !strings.HasPrefix(name, p.variant+" ") {
		return !slices.ContainsFunc(route.Of(p.lesson), func(v string) bool { return strings.HasPrefix(name, v+" ") })
	}
	asks := func(q catalog.Prediction) bool { return !q.Aside && p.scoreName(&q) == name }
	return !slices.ContainsFunc(p.predictions(), asks)
}

// scoreName returns the name of a question in the progress file.
func (p *Player) scoreName(q *catalog.Prediction) string { return p.variant + " " + q.Mark }

// guesses returns the answers in the shown run, by the step that they are about.
func (p *Player) guesses() map[int]int {
	guesses := map[int]int{}
	for id, choice := range p.quiz.answers {
		if id.run == idOf(p.run.setup) && p.asks() {
			guesses[id.step] = choice
		}
	}
	return guesses
}

// score counts the answered questions of all variants and the choice of a patch, and the right answers among them.
func (p *Player) score() (right, answered int) {
	if p.quiz.mended {
		right, answered = 1, 1
	}
	for id, choice := range p.quiz.first {
		run := p.loader.known[id.run]
		if run == nil {
			continue
		}
		answered++
		isRight := func(q catalog.Prediction) bool { return q.Event == id.step && q.Answer == choice }
		if slices.ContainsFunc(run.Text(p.app.Lang).Predictions, isRight) {
			right++
		}
	}
	return right, answered
}
