package workshop

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/agenda"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/listing"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/prose"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/codeview"
	"github.com/lockstep-sim/lockstep/tui/internal/figure"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

// text returns the lines of a slide without a run, or those of the notes.
func (p *presenter) text() []cells.Line {
	theme, width := p.app.Theme, min(p.app.Width-4, slideWidth)
	title, body, notes := p.show.Title, agendaLines(p.app, p.show.Training, width), p.show.Notes
	if i := p.slide().part; i >= 0 {
		part := &p.show.Parts[i]
		title, body, notes = part.Title, p.points(part.Text, width), p.notesHere(part)
		if p.slide().covered {
			title = part.Cover
		}
		switch s := p.slide(); {
		case s.java != nil:
			panels, _ := codeview.Columns(theme, p.show.Lang, []listing.Panel{*s.java}, width)
			body = panels[0][:len(panels[0])-1] // without the gap to a further panel
		case s.task > 0:
			title = fmt.Sprintf("%s  %d/%d", title, s.task, len(part.Questions))
			body = theme.Markdown(p.transferText(&part.Questions[s.task-1]), width)
		case s.text != "":
			title, body = cmp.Or(s.title, title), p.points(s.text, width)
		case s.duelSlide != nil && s.duelSlide.Kind == agenda.KindChange:
			title = agenda.ChangeTitle.Format(p.show.Lang, agenda.Letter(s.duelSlide.Patch))
			body = codeview.Excerpt(theme, part.Duel.Activities.Patches[s.duelSlide.Patch].Lines, width)
		case s.duelSlide != nil:
			title, body = p.verdict(part.Duel.Activities, s.duelSlide.Patch, width)
		case part.Kind == agenda.Legend:
			body = append(body, p.signs(width)...)
		}
	}
	if p.notes {
		title, body = i18n.New("Notes: %s", "备注：%s").Format(p.show.Lang, title), theme.Markdown(notes, width)
	}
	lines := cells.Wrap(cells.Line{{Text: title, Look: looks.Accent | cells.Bold}}, width)
	lines = append(lines, cells.Line{{Text: strings.Repeat(theme.Sign.Rule, width), Look: looks.Dim}})
	if len(lines)+len(body) < p.app.TextRows() {
		lines = append(lines, nil)
	}
	return append(lines, body...)
}

// verdict returns the title and the lines of the slide that judges a patch.
func (p *presenter) verdict(d *catalog.Activities, index, width int) (title string, lines []cells.Line) {
	patch, sign := &d.Patches[index], p.app.Theme.Sign.No
	if patch.Right {
		sign = p.app.Theme.Sign.Yes
	}
	lines = codeview.Excerpt(p.app.Theme, patch.Lines, width)
	if lines != nil {
		lines = append(lines, nil)
	}
	title = fmt.Sprintf("%s %s) %s", sign, agenda.Letter(index), patch.Label.In(p.show.Lang))
	return title, append(lines, p.app.Theme.Markdown(patch.Verdict.In(p.show.Lang), width)...)
}

// transferText returns the Markdown of a task without a picture: with its choices while it is open, then with
// its answer.
func (p *presenter) transferText(t *agenda.Task) string {
	q := &t.Prediction
	scene := t.Scene
	if end := strings.LastIndex(scene, "```\n"); end >= 0 && p.question() == nil {
		scene = scene[:end] + "```" // the explanation takes the room of the sentence below the code
	}
	text := scene + "\n\n**" + prose.Escape(q.Text) + "**\n\n"
	if p.question() != nil {
		for i := range q.Choices {
			text += choiceText(q, i)
		}
		return text
	}
	sign := p.app.Theme.Sign
	if guess := p.guess(); guess != runscreen.Skipped && guess != q.Answer {
		miss := agenda.RoomChose.Format(p.show.Lang, agenda.Letter(guess), q.Choices[guess].Text)
		text += "- " + prose.Escape(miss+" "+sign.No) + "\n"
	}
	return text + strings.TrimSpace(choiceText(q, q.Answer)) + " " + prose.Escape(sign.Yes) + "\n\n" + t.Why
}

func choiceText(q *catalog.Prediction, i int) string {
	return "- " + agenda.Letter(i) + ") " + prose.Escape(q.Choices[i].Text) + "\n"
}

// notesHere returns the plan's notes for the slide, or else a reminder.
func (p *presenter) notesHere(part *agenda.Part) string {
	inPart := func(s slide) bool { return s.part == p.slide().part }
	first, last := slices.IndexFunc(p.show.slides, inPart), !slices.ContainsFunc(p.show.slides[p.at+1:], inPart)
	if notes := strings.TrimSpace(p.slide().notes + "\n\n" + part.NotesAt(p.at-first, last)); notes != "" {
		return notes
	}
	return i18n.New("Read the screen aloud. At a question, take a vote, and press the letter that won.", "把屏幕上的内容念出来。遇到提问，先请大家投票，再按下得票最多的字母。").In(p.show.Lang)
}

// signs explains the lock's line and a client's two bars. The other signs come with their labels.
func (p *presenter) signs(width int) (lines []cells.Line) {
	const taught = 3
	for _, m := range figure.Legend(p.app.Theme)[:taught] {
		line := cells.Line{{Text: m.Sign, Look: m.Look}, {Text: "  " + m.Text.In(p.show.Lang)}}
		lines = append(lines, cells.Hang(line, width, cells.Width(m.Sign)+2)...)
	}
	return lines
}

// points renders a list, with empty rows between its entries if the screen has room for them.
func (p *presenter) points(markdown string, width int) []cells.Line {
	if agenda.HasBlocks(markdown) {
		return p.app.Theme.Markdown(markdown, width)
	}
	var airy []cells.Line
	for line := range strings.Lines(markdown) {
		if strings.TrimSpace(line) != "" {
			airy = append(append(airy, p.app.Theme.Markdown(line, width)...), nil)
		}
	}
	if len(airy)+4 > p.app.TextRows() {
		return p.app.Theme.Markdown(markdown, width)
	}
	return airy
}

// textTop returns the row at which a text of so many lines begins.
func (p *presenter) textTop(lines int) int { return max(p.app.TextRows()-lines, 0) * 2 / 5 }

// drawText centres the lines, or else shows a page of them.
func (p *presenter) drawText(area cells.Area) {
	lines, rows, width := p.text(), p.app.TextRows(), min(p.app.Width-4, slideWidth)
	x, top := (area.Width()-width)/2, min(p.scroll(), len(lines)-1)
	area.Sub(x, p.textTop(len(lines)), width, rows).PutLines(0, 0, lines[top:])
	more := p.app.Theme.More(top, min(rows, len(lines)-top), len(lines))
	area.Put(x+width-cells.Width(more), rows, more, looks.Accent)
}

// agendaLines returns a line for each part: its title and its minutes.
func agendaLines(app *screen.App, s *agenda.Training, width int) (lines []cells.Line) {
	for i := range s.Parts {
		p, look := &s.Parts[i], looks.Plain
		if p.Kind == agenda.Room || p.Kind == agenda.Quiz || p.Kind == agenda.Lab {
			look = looks.Yours
		}
		minutes := cells.Span{Text: textMinutes.Format(s.Lang, fmt.Sprintf("%2d", p.Minutes)) + "   ", Look: looks.Dim}
		lines = append(lines, cells.Line{minutes, {Text: p.Title, Look: look}}.Fit(width, app.Theme.Sign.Ellipsis))
	}
	return lines
}
