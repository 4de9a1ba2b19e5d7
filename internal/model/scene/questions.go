package scene

import (
	"cmp"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
)

// Prediction is a [catalog.Prediction] in both languages.
type Prediction struct {
	Step       int         `json:"step"`       // the decisive step; it is asked on the one before
	AnswerStep int         `json:"answerStep"` // the step that reveals the answer, Step or later
	Text       i18n.Text   `json:"text"`
	Choices    []i18n.Text `json:"choices"`
	Answer     int         `json:"answer"`          // an index into Choices
	Aside      bool        `json:"aside,omitempty"` // a reader is not asked
}

// OfRecording returns the picture of a run; tl must be the timeline of the recording's trace. Its
// stops, violations and questions, and the trace steps in keep, are never folded into a crowd.
// The error wraps [ErrTooLarge] beyond [MaxSteps].
func OfRecording(rec *catalog.Recording, tl *timeline.Timeline, keep ...int) (*Run, error) {
	en, zh := catalog.TextIn(rec, i18n.English), catalog.TextIn(rec, i18n.Chinese)
	keep = slices.Clone(keep)
	for _, p := range en.Predictions {
		keep = append(keep, p.Event-1, p.Event)
	}
	r, err := build(rec, tl, keep)
	if err != nil {
		return nil, err
	}
	r.Rules = map[string]i18n.Text{}
	for _, name := range rec.Trace.Broken() {
		r.Rules[name] = cleaned(en.Invariants[name], zh.Invariants[name], name)
	}
	for i, p := range en.Predictions {
		translated := p
		if i < len(zh.Predictions) && len(zh.Predictions[i].Choices) == len(p.Choices) {
			translated = zh.Predictions[i]
		}
		q := Prediction{
			Step: r.StepOf(p.Event), AnswerStep: r.StepOf(catalog.AnswerStep(&p)),
			Text: cleaned(p.Text, translated.Text, ""), Answer: p.Answer, Aside: p.Aside,
		}
		for j, c := range p.Choices {
			q.Choices = append(q.Choices, cleaned(c.Text, translated.Choices[j].Text, c.Value))
		}
		r.Questions = append(r.Questions, q)
	}
	return r, nil
}

// cleaned applies [Clean] to both languages. An empty one gets the fallback.
func cleaned(en, zh, fallback string) i18n.Text {
	return i18n.New(Clean(cmp.Or(en, fallback)), Clean(cmp.Or(zh, fallback)))
}
