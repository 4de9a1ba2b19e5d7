package slides

import (
	"cmp"
	"html/template"
	"slices"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/web/picture"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/agenda"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/listing"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/scene"
)

// slide is what one "next" shows. Its Kind selects the layout in html/deck.html, and with it
// the fields that matter.
type slide struct {
	Kind                 string
	Part, Label          string // the line at the top
	Heading              string // plain text
	Text, Scene, Setting string // Markdown
	Steps                string // Markdown
	Minutes              int
	Headline             template.HTML
	Figure               template.HTML
	Question             *catalog.Prediction
	Answers              []answer
	Plans                []plan
	Ending               scene.Ending
	Outcomes             []outcome // of the Ending, unless it has a table
	Code                 []listing.Row
	Agenda               []agenda.Part
	Chart                *catalog.Chart
	Blocks               []catalog.Block
	Dial                 *dial
	Game                 *game
	OffersWeb            bool

	// The slides that a vote links are given by their distance from this one.
	Options []option // of a vote
	Detour  *detour  // nil unless the room's choice changes this slide, or where it leads
	Misses  []string // on an answer, by choice: what to say if the room chose that; empty for the right one

	Cue    string        // what the speaker should do
	Notes  []speakerNote // what the speaker can say
	Broken []string      // the rules that break here
	Open   []answer      // to the questions that the room is still guessing at

	Opens    bool // its part
	weight   int  // its share of the part's time
	From, To int  // seconds from the beginning, by the plan
}

// outcome is a side of an ending.
type outcome struct {
	scene.Side
	Run    string // Markdown that describes the variant
	Figure template.HTML
}

// The sizes of pictures on a slide of 1600 by 900 pixels.
var (
	headlineSize = picture.Options{Width: 740, Type: 20}
	figureSize   = picture.Options{Width: 1472, Height: 500, Type: 23, Legend: true}
	legendSize   = picture.Options{Width: 1472, Height: 380, Type: 23, Ahead: 0.25, Bare: true}
	outcomeSize  = picture.Options{Width: 690, Height: 420, Type: 19, Ahead: 0.27, Bare: true}
)

// example draws a run until its second holder is at work. A release would give away the first lesson's fix.
func example(s *picture.Stills) template.HTML {
	step := 0
	for step < len(s.Steps)-1 && s.Lanes[1].Status.At(step) != scene.StatusHolds {
		step++
	}
	return s.Figure(step, legendSize)
}

// opening returns the number of parts before the agenda: the first few slides, which explain its words.
func (t *training) opening() (n int) {
	const mostMinutes = 5
	for n < len(t.Parts)-1 && t.Parts[n].Kind == agenda.Talk && t.Parts[n+1].Start <= mostMinutes {
		n++
	}
	return n
}

// slides returns the deck. The title and the close take no planned time, and the agenda
// shares that of the next part.
func (t *training) slides() []slide {
	deck := []slide{{Kind: "title", Heading: t.Title, Cue: t.say("cueTitle"), Notes: []speakerNote{{Text: t.Notes}}}}
	for n, p := range t.parts {
		slides := t.partSlides(&p)
		slides[0].Opens = true
		t.linkQuestions(slides)
		title := p.Title
		for i := len(slides) - 1; i >= 0; i-- {
			if len(slides[i].Open) > 0 || p.Duel != nil && p.Duel.Undecided(i) {
				title = cmp.Or(p.Cover, title)
			}
			if i > 0 || p.Kind == agenda.Lesson { // any other part has its title as its first heading
				slides[i].Part = title
			}
			at := 0
			if slides[i].Kind == "cure" { // its own notes come before those that close the lesson
				at = len(slides[i].Notes)
			}
			slides[i].Notes = slices.Insert(slides[i].Notes, at, speakerNote{Text: p.NotesAt(i, i == len(slides)-1)})
		}
		if n == t.opening() {
			rest := slide{
				Kind:    "agenda",
				Heading: t.say("agenda"),
				Agenda:  mainParts(t.Parts[n:]),
				Cue:     t.say("cueAgenda"),
				weight:  1,
			}
			slides = slices.Insert(slides, 0, rest)
		}
		deck = append(deck, timed(slides, p.Part)...)
	}
	if slices.ContainsFunc(t.Parts, func(p agenda.Part) bool { return len(p.Runs) > 0 && p.Runs[0].Steps != "" }) {
		return deck // a talk about an outage ends with its own conclusions
	}
	end := 60 * t.Minutes
	return append(deck, slide{
		Kind: "close", Opens: true, Heading: t.say("close"), Cue: t.say("cueClose"), From: end, To: end,
		OffersWeb: !t.NoBrowser,
	})
}

// mainParts leaves out the slides of one minute, which lead from one part to the next, unless there is nothing else.
func mainParts(parts []agenda.Part) []agenda.Part {
	main := slicex.Filter(parts, func(p agenda.Part) bool {
		return p.Minutes > 1 || p.Kind != agenda.Talk && p.Kind != agenda.Legend
	})
	if len(main) == 0 {
		return parts
	}
	return main
}

// timed divides a part's minutes among its slides.
func timed(slides []slide, p *agenda.Part) []slide {
	total, done := 0, 0
	for _, s := range slides {
		total += s.weight
	}
	for i := range slides {
		slides[i].From = 60*p.Start + 60*p.Minutes*done/total
		done += slides[i].weight
		slides[i].To = 60*p.Start + 60*p.Minutes*done/total
	}
	return slides
}

func (t *training) partSlides(p *part) []slide {
	slides := []slide{{Kind: "heading", Heading: p.Title, Text: p.Text, Minutes: p.Minutes, weight: 2}}
	if agenda.HasBlocks(p.Text) {
		slides[0].Kind = "excerpt"
	}
	switch p.Kind {
	case agenda.Lesson:
		slides = t.lessonSlides(p)
	case agenda.Legend:
		slides[0].Kind, slides[0].Figure = "legend", example(p.runs[0].stills)
	case agenda.Room:
		var answers []slide
		for _, task := range p.tasks {
			shown, asked, answered := t.taskSlides(task)
			shown.Cue, shown.weight = t.say("cueTask"), 16
			asked.Cue, answered.Cue = t.say("cuePairs"), t.say("cueFix")
			slides, answers = append(slides, shown), append(answers, asked, answered)
		}
		slides = append(slides, answers...)
	case agenda.Game:
		if p.Text == "" {
			slides = nil
		}
		slides = append(slides, slide{Kind: "puzzle-slide", Part: p.Title, Game: p.game, weight: 10})
	case agenda.Lab:
		slides[0].weight = 12
	case agenda.Quiz:
		slides[0].weight = 1
		for _, task := range p.tasks {
			if task.run.stills == nil {
				slides = append(slides, t.transferSlides(task)...)
				continue
			}
			shown, asked, answered := t.taskSlides(task)
			if task.Scene != "" || task.Run.Steps != "" {
				shown.Setting, shown.Heading = "", "" // they follow with the vote
				if task.Run.Steps != "" {
					shown.Heading = t.say("steps")
				}
				slides = append(slides, shown)
			}
			slides = append(slides, asked, answered)
		}
	default:
		slides[0].weight = 3
	}
	for _, s := range p.Solutions {
		kind := "remember"
		if agenda.HasBlocks(s.Text) {
			kind = "excerpt"
		}
		slides = append(slides, slide{Kind: kind, Heading: s.Title, Text: s.Text, weight: 2})
	}
	return slides
}

// taskSlides returns a task's scene, its vote and its answer, on one axis.
func (t *training) taskSlides(task task) (shown, asked, answered slide) {
	r, q, size := task.run, &task.Prediction, figureSize
	size.Brief, size.Height, size.Until = true, 450, r.step(catalog.AnswerStep(q))
	label, before := t.say("question", task.Number), task.before(size)
	shown = slide{
		Kind:    "task",
		Label:   label,
		Scene:   task.Scene,
		Setting: task.Setting,
		Heading: q.Text,
		Figure:  before,
		Cue:     t.say("cueScene"),
		weight:  2,
	}
	if r.Steps != "" { // they leave no room for the picture
		shown.Kind, shown.Text, shown.Figure = "excerpt", task.Scene+"\n\n"+r.Steps, ""
	}
	asked = slide{
		Kind:     "ask",
		Label:    label,
		Setting:  task.Setting,
		Question: q,
		Figure:   before,
		Cue:      t.say("cueAsk"),
		Open:     []answer{task.Answer()},
		weight:   3,
	}
	answered = slide{
		Kind: "answer", Label: label, Answers: asked.Open,
		Text: lead(task.Why), Figure: r.stills.Figure(size.Until, size),
		Notes: []speakerNote{{Text: task.Why}}, Broken: r.stills.Broken(size.Until), weight: 2,
	}
	return shown, asked, answered
}

// transferSlides returns the vote on a task without a picture, and its answer.
func (t *training) transferSlides(task task) []slide {
	asked := slide{
		Kind:     "transfer",
		Label:    t.say("question", task.Number),
		Scene:    task.Scene,
		Question: &task.Prediction,
		weight:   2,
	}
	answered := asked
	asked.Cue, asked.weight = t.say("cueAsk"), 5
	asked.Open, answered.Answers, answered.Text = []answer{task.Answer()}, []answer{task.Answer()}, task.Why
	answered.Notes = []speakerNote{{Text: task.Notes}}
	return []slide{asked, answered}
}
