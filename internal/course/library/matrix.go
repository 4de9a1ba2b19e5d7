package library

import (
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/course/matrix"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/lessons"
)

var matrixQuestion = map[i18n.Lang]string{i18n.English: "What happens in this run?", i18n.Chinese: "这次运行会发生什么？"}

// Unlisted returns the entry of a run of the matrix, which no chapter lists.
func (*Library) Unlisted(id string, lang i18n.Lang) (catalog.Lesson, bool) {
	run, ok := matrix.Find(id)
	if !ok {
		return catalog.Lesson{}, false
	}
	sc, err := run.Scenario()
	if err != nil {
		return catalog.Lesson{}, false // opening the run reports the error
	}
	out := describe(sc)
	out.Title, out.Question = run.Title(i18n.Lang(lang)), matrixQuestion[lang]
	out.Summary = asMarkdown(run.Sentence[i18n.Lang(lang)])
	return out, true
}

// matrixText tells a run of the matrix as Markdown.
func matrixText(run matrix.Run, lang i18n.Lang) string {
	return strings.TrimSpace(asMarkdown(run.Sentence[lang]) + "\n\n" + run.Remark(lang))
}

// withMatrix adds the pages of the matrix to the guide, and an answer that leads to them.
func withMatrix(guide []lessons.Question, lang i18n.Lang) []lessons.Question {
	guide[0].Answers = append(guide[0].Answers, lessons.Answer{Text: matrix.Invitation[lang], Next: matrix.GuideID})
	return append(guide, matrix.Guide(lang)...)
}
