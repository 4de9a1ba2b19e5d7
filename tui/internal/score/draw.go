package score

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

// Title names the screen.
var Title = i18n.New("Your score", "你的成绩")

const (
	top      = 1  // the first row
	maxWidth = 64 // keeps a note near its lesson, in cells
)

// row is a line of text, or else an entry with its index.
type row struct {
	line  cells.Line
	entry *entry
	index int
}

// Summary returns the score in words, wrapped to a width.
func Summary(app *screen.App, width int) (lines []cells.Line) {
	score := app.Progress.Score(app.Path()...)
	say := func(look cells.Look, text i18n.Text, args ...any) {
		lines = append(lines, cells.Wrap(cells.Line{{Text: text.Format(app.Lang, args...), Look: look}}, width)...)
	}
	if score.Answered == 0 {
		say(looks.Plain, i18n.New("No answers yet. Your first answer to each question counts; skipped ones do not.", "还没有答过题。每道题只算第一次的回答，跳过的不算。"))
	} else {
		bar := app.Theme.Bar(min(score.Answered, width), int64(score.Right), int64(score.Answered))
		lines = append(lines, cells.Line{{Text: bar, Look: looks.Good}})
		say(looks.Plain, i18n.New("%d of %d right at the first try.", "第一次就答对 %d/%d 题。"), score.Right, score.Answered)
	}
	switch {
	case score.Broke == 1:
		say(looks.Yours, i18n.New("You broke a lock yourself.", "你亲手攻破了一把锁。"))
	case score.Broke > 1:
		say(looks.Yours, i18n.New("You broke %d locks yourself.", "你亲手攻破了 %d 把锁。"), score.Broke)
	}
	return lines
}

func (s *Screen) width() int { return min(s.app.Width, maxWidth) }

// rows returns the rows that fit the terminal, the chosen entry among them.
func (s *Screen) rows() []row {
	app := s.app
	title := cells.Span{Text: Title.In(app.Lang), Look: looks.Title}
	if path := app.Path(); app.EndsPath(path[0]) {
		title = cells.Span{Text: app.Theme.Sign.Yes + " " + i18n.New("You have finished the course", "入门课程学完了").In(app.Lang), Look: looks.Good | cells.Bold}
	}
	rows := []row{{line: cells.Line{title}}, {}}
	for _, line := range Summary(app, s.width()-2) {
		rows = append(rows, row{line: line})
	}
	entries := s.entries()
	for i := range entries {
		if e := &entries[i]; i == 0 || e.heading.In(app.Lang) != entries[i-1].heading.In(app.Lang) {
			rows = append(rows, row{}, row{line: cells.Line{{Text: e.heading.In(app.Lang), Look: looks.Title}}})
		}
		rows = append(rows, row{entry: &entries[i], index: i})
	}
	room := app.Height - 1 - top
	if len(rows) > room {
		rows = slices.DeleteFunc(rows, func(r row) bool { return r.line == nil && r.entry == nil })
	}
	at := slices.IndexFunc(rows, func(r row) bool { return r.entry != nil && r.index == s.chosen })
	rows = rows[max(0, min(at+2, len(rows))-room):]
	return rows[:min(len(rows), room)]
}

// Draw implements [screen.Screen].
func (s *Screen) Draw(area cells.Area) {
	for y, r := range s.rows() {
		if line := area.Sub(0, top+y, s.width(), 1); r.entry == nil {
			line.PutLine(1, 0, r.line)
		} else {
			s.drawEntry(line, r.entry, r.index == s.chosen)
		}
	}
}

func (s *Screen) drawEntry(line cells.Area, e *entry, chosen bool) {
	look, faint := s.app.DrawEntry(line, chosen, e.done)
	end := line.PutRight(0, e.note, faint)
	line.Put(3, 0, s.app.Theme.Fit(e.text, end-4), look)
}
