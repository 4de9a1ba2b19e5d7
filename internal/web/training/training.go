// Package training writes the files of a training: the deck, the handout, the worksheet and
// the quiz. Their pictures and answers come from the session's recordings.
package training

import (
	"bytes"
	"cmp"
	"context"
	"embed"
	"fmt"
	"html/template"
	"unicode"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/agenda"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/listing"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/internal/web/page"
	"github.com/lockstep-sim/lockstep/internal/web/picture"
)

//go:embed html css js
var assets embed.FS

// File is a page that needs no other file.
type File struct {
	Name string
	Data []byte
}

// Files returns deck.html, handout.html, worksheet.html and quiz.html. The same session gives
// the same bytes. It fails if a run is too large to draw.
func Files(ctx context.Context, s *agenda.Training) ([]File, error) {
	t, err := prepare(ctx, s)
	if err != nil {
		return nil, err
	}
	shared := page.BaseStyle() + picture.Style() + page.Styles(assets, "css/parts.css")
	paper := shared + page.Styles(assets, "css/paper.css")
	documents := []document{
		{"deck", t.slides(), shared + page.Styles(assets, "css/deck.css", "css/slides.css", "css/speaker.css"), page.Bundle(assets, "js/main.js")},
		{"handout", t.handout(), paper, ""},
		{"worksheet", t.tasksOf(agenda.Room), paper, ""},
		{"quiz", t.tasksOf(agenda.Quiz), paper, ""},
	}
	templates := template.Must(template.New("").Funcs(t.funcs()).Parse(page.Styles(assets, "html/parts.html", "html/deck.html", "html/papers.html")))
	var files []File
	for _, d := range documents {
		var b bytes.Buffer
		if err := cmp.Or(ctx.Err(), templates.ExecuteTemplate(&b, d.name, d.data(t))); err != nil {
			return nil, err
		}
		files = append(files, File{d.name + ".html", bytes.Map(printable, b.Bytes())})
	}
	return files, nil
}

// printable replaces every control character but the newline and the tab with a space.
func printable(r rune) rune {
	if unicode.IsControl(r) && r != '\n' && r != '\t' {
		return ' '
	}
	return r
}

// document is a file before its template has run.
type document struct {
	name          string // of the template, the file and its word
	items         any
	style, script string
}

func (d document) data(t *training) map[string]any {
	var scripts []string
	if d.script != "" {
		scripts = append(scripts, d.script)
	}
	return map[string]any{
		"Generator": template.HTML(page.Generator), "Policy": page.Policy(scripts, []string{d.style}, false),
		"Style": template.CSS(d.style), "Script": template.JS(d.script), "Chinese": t.Lang == i18n.Chinese,
		"Name": d.name, "Title": t.Title, "Minutes": t.Minutes, "Items": d.items,
	}
}

// training is a session whose runs are ready to be drawn.
type training struct {
	*agenda.Training
	parts []part
}

type part struct {
	*agenda.Part
	runs  []*run // of a lesson
	tasks []task // of an exercise or a quiz
}

func prepare(ctx context.Context, s *agenda.Training) (*training, error) {
	t, numbers := &training{Training: s}, map[agenda.Kind]int{}
	for i := range s.Parts {
		p := part{Part: &s.Parts[i]}
		for _, shown := range p.Runs {
			r, err := newRun(shown, s.Lang)
			if err != nil {
				return nil, fmt.Errorf("%s: %w", scene.Clean(p.Title), err)
			}
			p.runs = append(p.runs, r)
		}
		for _, q := range p.Questions {
			numbers[p.Kind]++
			task, err := newTask(q, numbers[p.Kind], s.Lang)
			if err != nil {
				return nil, fmt.Errorf("%s: %w", scene.Clean(p.Title), err)
			}
			p.tasks = append(p.tasks, task)
		}
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		t.parts = append(t.parts, p)
	}
	return t, nil
}

func (t *training) funcs() template.FuncMap {
	return template.FuncMap{
		"say":      t.say,
		"plain":    scene.Clean,
		"in":       func(text i18n.Text) string { return text.In(t.Lang) },
		"words":    func(w catalog.Translations) string { return w[t.Lang] },
		"markdown": markdown,
		"java":     func(rows []listing.Row) template.HTML { return template.HTML(page.JavaRows(rows)) },
		"ordinal":  func(index int) int { return index + 1 },
		"fingers":  func(index int) string { return agenda.Fingers(index + 1).In(t.Lang) },
		"verdict": func(tone string) string {
			return map[string]string{scene.ToneGood: "✓ ", scene.ToneWrong: "✗ "}[tone]
		},
	}
}
