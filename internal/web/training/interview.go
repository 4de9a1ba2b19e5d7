package training

import (
	"context"
	"fmt"
	"html/template"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/agenda"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/internal/web/page"
	"github.com/lockstep-sim/lockstep/internal/web/picture"
)

// InterviewFiles returns candidate.html, results.html and guide.html. The first has nothing that tells an answer.
// The same interview gives the same bytes. It fails if a run is too large to draw.
func InterviewFiles(ctx context.Context, in *agenda.Interview) ([]File, error) {
	p := interviewPages{lang: in.Lang}
	p.candidate = []view{{Kind: "title", Heading: in.Title, Text: say(in.Lang, "welcome")}}
	p.results = []view{{Kind: "title", Heading: in.Title, Text: say(in.Lang, "resultsLead")}}
	for i := range in.Topics {
		if err := p.add(&in.Topics[i]); err != nil {
			return nil, fmt.Errorf("%s: %w", scene.Clean(in.Topics[i].Source), err)
		}
	}
	screen := sharedStyle() + page.Styles(assets, "css/deck.css", "css/interview.css")
	paper := sharedStyle() + page.Styles(assets, "css/paper.css", "css/guide.css")
	script := page.Bundle(assets, "js/turn.js")
	set := documentSet{lang: in.Lang, title: in.Title, minutes: in.Minutes}
	return set.render(ctx, []string{"html/interview.html", "html/guide.html"}, []document{
		{"candidate", p.candidate, screen, script},
		{"results", p.results, screen, script},
		{"guide", guide{in.Command, in.Notes, p.guide}, paper, ""},
	})
}

// view is a slide of an interview. It has no field for notes, so the candidate's page cannot contain any.
type view struct {
	Kind        string // selects the layout in html/interview.html
	Part, Label string // the line at the top
	Heading     string // plain text
	Text        string // Markdown
	Code        []catalog.CodeLine
	Columns     bool // the code continues in a second column
	Figure      template.HTML
	Answer      string              // plain text; only among the results
	Locks       []agenda.CaseResult // only among the results
}

// guide is what html/guide.html reads.
type guide struct {
	Command, Notes string
	Topics         []guideTopic
}

// guideTopic is a topic with the numbers of its slides, which count from 1.
type guideTopic struct {
	*agenda.Topic
	Number        int
	First, Last   int // on the candidate's page
	FirstRun      int // of a task, on the candidate's page
	Result        int // the first slide with a result; 0 if there is none
	Clock         string
	LessonCommand string
}

// Graded reports whether the topic has a row on the score sheet.
func (t guideTopic) Graded() bool { return t.Grades != catalog.Grades{} }

// interviewPages collects the slides and the guide, topic by topic.
type interviewPages struct {
	lang               i18n.Lang
	candidate, results []view
	guide              []guideTopic
}

// The size of a picture below a task's story, on a slide of 1600 by 900 pixels.
var taskSize = picture.Options{Width: 1472, Height: 530, Type: 23, Ahead: 0.14, Legend: true, Bare: true}

func (p *interviewPages) add(t *agenda.Topic) error {
	g := guideTopic{Topic: t, Number: len(p.guide) + 1, First: len(p.candidate) + 1}
	g.Clock = fmt.Sprintf("%d:%02d", t.Start/60, t.Start%60)
	if t.Lesson != "" {
		g.LessonCommand = catalog.Command(catalog.Setup{Lesson: t.Lesson}, "")
	}
	opening := view{Kind: "heading", Part: say(p.lang, "part", g.Number), Heading: t.Title, Text: t.Text, Code: t.Code}
	part := opening.Part + " · " + t.Title
	var err error
	switch {
	case t.Example != nil:
		opening.Kind = "example"
		opening.Figure, err = p.figure(t.Example, taskSize)
	case t.Code != nil:
		opening.Kind, opening.Part, opening.Columns = "code", part, needsColumns(t.Code)
	case t.Case != nil:
		opening.Kind = "case"
	}
	if t.Task == nil || t.Code != nil || t.Text != "" {
		p.candidate = append(p.candidate, opening)
	}
	if t.Task != nil || t.Case != nil { // one key too many must not show the next result
		p.results = append(p.results, view{Kind: "heading", Heading: part, Text: say(p.lang, "resultsFollow")})
		g.Result = len(p.results) + 1
	}
	if t.Case != nil {
		p.results = append(p.results, view{Kind: "locks", Part: part, Text: t.Text, Locks: t.Case})
	}
	if t.Task != nil {
		g.FirstRun = len(p.candidate) + 1
		err = p.addRuns(t.Task, part)
	}
	g.Last = len(p.candidate)
	p.guide = append(p.guide, g)
	return err
}

// needsColumns reports whether code is tall and narrow, so that two columns allow larger type than one.
func needsColumns(code []catalog.CodeLine) bool {
	const tall, narrow, mostWrapped = 22, 46, 2 // lines, characters, lines
	wrapped := slicex.Count(code, func(l catalog.CodeLine) bool { return len(l.Text) > narrow })
	return len(code) > tall && wrapped <= mostWrapped
}

func (p *interviewPages) addRuns(t *catalog.Task, part string) error {
	asking := taskSize
	asking.Asking = true
	for i, r := range t.Runs {
		stopped := view{Kind: "run", Part: part, Heading: r.Ask.In(p.lang), Text: r.Story.In(p.lang)}
		if len(t.Runs) > 1 {
			stopped.Label = say(p.lang, "runOf", i+1, len(t.Runs))
		}
		ended := stopped
		ended.Answer = r.Result.In(p.lang)
		var err error
		if stopped.Figure, err = p.figure(r.Stopped, asking); err != nil {
			return err
		}
		if ended.Figure, err = p.figure(r.Whole, taskSize); err != nil {
			return err
		}
		p.candidate, p.results = append(p.candidate, stopped), append(p.results, ended)
	}
	return nil
}

// figure draws a recording up to its last step.
func (p *interviewPages) figure(rec *catalog.Recording, size picture.Options) (template.HTML, error) {
	r, err := newRun(agenda.Showing{Recording: rec}, p.lang)
	if err != nil {
		return "", err
	}
	return r.stills.Figure(len(r.stills.Steps)-1, size), nil
}
