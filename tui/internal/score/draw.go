package score

import (
	"slices"

	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

const (
	top      = 1  // the first row
	maxWidth = 72 // keeps a note near its lesson, in cells
)

// row is a line of text, or else an entry with its index.
type row struct {
	line  cells.Line
	entry *entry
	index int
}

func (m *menu) width() int { return min(m.app.Width, maxWidth) }

// rows returns the rows that fit the terminal, the chosen entry among them, and arrows for the others.
func (m *menu) rows() (rows []row, more string) {
	app := m.app
	for _, line := range m.head(m.width() - 2) {
		rows = append(rows, row{line: line})
	}
	entries := m.entries()
	for i := range entries {
		if e := &entries[i]; i == 0 || e.heading.In(app.Lang) != entries[i-1].heading.In(app.Lang) {
			rows = append(rows, row{})
			if !e.heading.IsZero() {
				rows = append(rows, row{line: cells.Line{{Text: e.heading.In(app.Lang), Look: looks.Title}}})
			}
		}
		rows = append(rows, row{entry: &entries[i], index: i})
	}
	room := app.Height - 1 - top
	if len(rows) > room {
		rows = slices.DeleteFunc(rows, func(r row) bool { return r.line == nil && r.entry == nil })
	}
	at := slices.IndexFunc(rows, func(r row) bool { return r.entry != nil && r.index == m.chosen })
	first := max(0, min(at+2, len(rows))-room)
	return rows[first:min(len(rows), first+room)], app.Theme.More(first, room, len(rows))
}

// Draw implements [screen.Screen].
func (m *menu) Draw(area cells.Area) {
	rows, more := m.rows()
	area.Sub(0, 0, m.width(), 1).PutRight(0, more, looks.Accent)
	for y, r := range rows {
		if line := area.Sub(0, top+y, m.width(), 1); r.entry == nil {
			line.PutLine(1, 0, r.line)
		} else {
			m.drawEntry(line, r.entry, r.index == m.chosen)
		}
	}
}

func (m *menu) drawEntry(line cells.Area, e *entry, chosen bool) {
	look, faint := m.app.DrawEntry(line, chosen, e.done)
	end := line.PutRight(0, e.note, faint)
	line.Put(3, 0, m.app.Theme.Fit(e.text, end-4), look)
}
