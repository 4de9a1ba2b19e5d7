package matrix

import (
	"fmt"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons"
)

// GuideID is the ID of the first page of [Guide].
const GuideID = "matrix"

// Guide returns the matrix as pages of the guide: the overview, a page for each lock, and
// one for the wrong kinds. Their answers name runs in the place of lessons.
func Guide(lang i18n.Lang) []lessons.Question {
	p := page{lang: lang, plain: true}
	out := []lessons.Question{{
		ID: GuideID, Title: Title.In(lang),
		Text: fmt.Sprintf("%s\n\n```\n%s\n```\n\n%s\n\n%s", intro.In(lang), p.overview(), legend.In(lang), p.columnKey()),
	}}
	add := func(q lessons.Question) {
		q.ID = fmt.Sprintf("%s-%d", GuideID, len(out))
		out[0].Answers = append(out[0].Answers, lessons.Answer{Text: q.Title, Next: q.ID})
		out = append(out, q)
	}
	for _, l := range Locks() {
		q := lessons.Question{Title: l.Kind, Text: l.about(lang)}
		for i, c := range l.Cells {
			for _, r := range c.Runs {
				q.Answers = append(q.Answers, r.answer(columns[i].Column.Label.In(lang), lang))
			}
		}
		add(q)
	}
	wrong := lessons.Question{Title: wrongTitle.In(lang), Text: wrongIntro.In(lang)}
	for _, r := range WrongKinds() {
		wrong.Answers = append(wrong.Answers, r.answer(r.Kind, lang))
	}
	add(wrong)
	return out
}

func (r Run) answer(label string, lang i18n.Lang) lessons.Answer {
	return lessons.Answer{Text: label + colon.In(lang) + r.Sentence.In(lang), Lesson: r.Name}
}

// columnKey names the overview's numbered columns in one paragraph.
func (p page) columnKey() string {
	var labels []i18n.Text
	for _, f := range columns {
		labels = append(labels, i18n.Sprintf("%d %v", "%d %v", f.Column.Number, f.Column.Label))
	}
	return i18n.Join(colon, faultHead, i18n.Join(i18n.New(", ", "，"), labels...)).In(p.lang)
}
