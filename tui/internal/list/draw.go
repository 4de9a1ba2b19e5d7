package list

import (
	"github.com/lockstep-sim/lockstep/tui/internal/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// listLayout positions the list and the preview.
type listLayout struct {
	list, preview cells.Rect
	beside        bool // as opposed to one above the other
}

func layOutList(width, height int) listLayout {
	body := height - 2
	if width >= 72 {
		left := max(36, min(width*45/100, 56))
		return listLayout{
			list:    cells.NewRect(0, 1, left, body),
			preview: cells.NewRect(left+1, 1, width-left-1, body),
			beside:  true,
		}
	}
	rows := max(3, body*4/10)
	return listLayout{
		list:    cells.NewRect(0, 1, width, body-rows-1),
		preview: cells.NewRect(0, height-1-rows, width, rows),
	}
}

// pageRows returns the number of lessons that a page key skips.
func (l *List) pageRows() int { return max(layOutList(l.app.Width, l.app.Height).list.H-2, 1) }

// firstEntry returns the top entry that keeps the chosen one in the middle.
func (l *List) firstEntry(height int) int {
	return max(0, min(l.index()-height/2, len(l.entries)-height))
}

// Draw implements [screen.Screen].
func (l *List) Draw(area cells.Area) {
	lay := layOutList(l.app.Width, l.app.Height)
	l.drawHeader(area.Row(0))
	l.drawEntries(lay.list.Of(area))
	if lay.beside {
		for y := range lay.list.H {
			area.Put(lay.preview.X-1, lay.list.Y+y, l.app.Theme.Sign.Column, looks.Dim)
		}
	} else {
		area.Fill(0, lay.preview.Y-1, area.Width(), l.app.Theme.Sign.Rule, looks.Dim)
	}
	l.drawPreview(lay.preview.Of(area))
}

func (l *List) drawHeader(area cells.Area) {
	area.Fill(0, 0, area.Width(), l.app.Theme.Sign.Rule, looks.Dim)
	text := txt.LessonCount.Format(l.app.Lang, l.count())
	if q := l.filter.Value(); q != "" {
		text = "/" + l.app.Theme.Fit(q, 12) + l.app.Theme.Sign.Separator + text
	}
	rows := layOutList(l.app.Width, l.app.Height).list.H
	if more := l.app.Theme.More(l.firstEntry(rows), rows, len(l.entries)); more != "" {
		text += " " + more
	}
	end := area.Width() - cells.Width(text) - 3
	area.Put(end, 0, " "+text+" ", looks.Plain)
	x := area.Put(1, 0, " lockstep ", looks.Accent|cells.Bold)
	if name := " " + txt.ListTitle.In(l.app.Lang) + " "; x+1+cells.Width(name) < end {
		area.Put(x+1, 0, name, looks.Title)
	}
}

func (l *List) drawEntries(area cells.Area) {
	if len(l.entries) == 0 {
		if area.Height() > 1 {
			area.Put(1, 1, l.app.Theme.Fit(txt.NoMatchHint.In(l.app.Lang), area.Width()-2), looks.Dim)
		}
		text := txt.NoMatch.Format(l.app.Lang, l.filter.Value())
		area.Put(1, 0, l.app.Theme.Fit(text, area.Width()-2), looks.Dim)
		return
	}
	first := l.firstEntry(area.Height())
	for y := range area.Height() {
		if i := first + y; i < len(l.entries) {
			l.drawEntry(area.Row(y), &l.entries[i])
		}
	}
}

func (l *List) drawEntry(row cells.Area, e *entry) {
	if !e.isLesson() {
		name := e.chapter
		if e.inTexts {
			name = txt.InTexts.In(l.app.Lang)
		}
		row.Put(1, 0, l.app.Theme.Fit(name, row.Width()-2), looks.Title)
		return
	}
	sign, look := " ", looks.Plain
	if e.lesson.ID == l.chosen {
		sign, look = l.app.Theme.Sign.Selected, cells.Reverse
		row.Fill(1, 0, row.Width()-2, " ", look)
	}
	row.Put(1, 0, sign+" "+l.app.Theme.Fit(e.lesson.Title, row.Width()-4), look)
}

// drawPreview draws the chosen lesson's question, summary and variants.
func (l *List) drawPreview(area cells.Area) {
	if l.index() < 0 {
		return
	}
	lesson := l.app.Contents.Find(l.chosen)
	lines := l.previewLines(lesson, min(area.Width()-2, looks.MaxMeasure))
	for y, line := range lines[:min(len(lines), area.Height())] {
		area.PutLine(1, y, line)
	}
	if len(lines) > area.Height() {
		area.Put(area.Width()-2, area.Height()-1, " "+l.app.Theme.Sign.More, looks.Accent)
	}
}

func (l *List) previewLines(lesson catalog.Lesson, width int) []cells.Line {
	lines := cells.Wrap(cells.Line{{Text: lesson.Title, Look: looks.Title}}, width)
	if lesson.Question != "" {
		lines = append(lines, l.app.Theme.Markdown("**"+lesson.Question+"**", width)...)
	}
	if lesson.Summary != "" {
		lines = append(lines, nil)
		lines = append(lines, l.app.Theme.Markdown(lesson.Summary, width)...)
	}
	lines = append(lines, nil)
	for _, v := range lesson.Variants {
		lines = append(lines, l.app.Theme.VariantLines(v, l.app.Lang, width)...)
	}
	return append(lines, nil, cells.Line{{Text: lesson.ID, Look: looks.Dim}})
}
