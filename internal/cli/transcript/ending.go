package transcript

import (
	"context"
	"io"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/course/library"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/lessons"
)

// writeEnding names the variants beside the route, and writes the lesson's closing question
// with a line for each answer, or for each row of its table.
func writeEnding(ctx context.Context, w io.Writer, l *lessons.Lesson, others []string, lang i18n.Lang) error {
	e, err := endingOf(ctx, l.ID, lang)
	if err != nil {
		return err
	}
	lines := []string{""}
	if len(others) > 0 {
		lines = append(lines, otherVariants.Format(lang, strings.Join(others, comma.In(lang))), "")
	}
	lines = append(lines, "## "+inTheEnd.In(lang), "", e.Ask.In(lang), "")
	for _, answer := range answers(e) {
		lines = append(lines, "- "+answer.In(lang))
	}
	_, err = io.WriteString(w, strings.Join(lines, "\n")+"\n")
	return err
}

func endingOf(ctx context.Context, id string, lang i18n.Lang) (scene.Ending, error) {
	lib := library.New(nil)
	lesson := catalog.Contents(lib.Chapters(lang)).Find(id)
	var played []scene.Played
	for _, name := range route.Of(lesson) {
		rec, err := lib.Open(ctx, id, name)
		if err != nil {
			return scene.Ending{}, err
		}
		run, err := scene.OfRecording(rec, timeline.New(rec.Trace))
		if err != nil {
			return scene.Ending{}, err
		}
		variant, _ := catalog.FindVariant(lesson, name)
		played = append(played, scene.Played{Variant: variant, Recording: rec, Run: run})
	}
	return scene.EndingOf(played), nil
}

func answers(e scene.Ending) (lines []i18n.Text) {
	if e.Table == nil {
		for _, o := range e.Outcomes {
			answer := i18n.Join(semicolon, o.Answer.Value, o.Answer.Note)
			lines = append(lines, labelled.With(judged(i18n.Same(o.Variant), o.Answer.Tone), answer))
		}
		return lines
	}
	for _, row := range e.Table.Rows {
		var cells []i18n.Text
		for i, cell := range row[1:] {
			cells = append(cells, labelled.With(e.Table.Columns[i+1], judged(cell.Text, cell.Tone)))
		}
		lines = append(lines, i18n.Sprintf("%s. %s", "%s。%s", judged(row[0].Text, row[0].Tone), i18n.Join(semicolon, cells...)))
	}
	return lines
}

// judged puts into words what the other views show as a colour.
func judged(text i18n.Text, tone string) i18n.Text {
	switch tone {
	case scene.ToneWrong:
		return goesWrong.With(text)
	case scene.ToneGood:
		return staysRight.With(text)
	}
	return text
}
