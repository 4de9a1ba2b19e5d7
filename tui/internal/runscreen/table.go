package runscreen

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// columnGap is the number of cells between two columns.
const columnGap = 2

// tableLines returns a table in lines of at most width cells. Headings wrap first, and then cells.
func tableLines(t *looks.Theme, lang i18n.Lang, table *scene.Table, width int) (lines []cells.Line) {
	rows := make([][]cells.Span, 1, 1+len(table.Rows))
	for _, heading := range table.Columns {
		rows[0] = append(rows[0], cells.Span{Text: t.Text(heading.In(lang)), Look: looks.Dim})
	}
	for _, row := range table.Rows {
		var spans []cells.Span
		for i, c := range row[:min(len(row), len(table.Columns))] {
			spans = append(spans, cells.Span{Text: t.Text(c.Text.In(lang)), Look: looks.Tone(c.Tone)})
			if i == 0 {
				spans[0].Look |= cells.Bold
			}
		}
		rows = append(rows, spans)
	}
	widths := columnWidths(rows, width)
	for _, row := range rows {
		lines = append(lines, rowLines(row, widths)...)
	}
	for i, l := range lines {
		lines[i] = l.Fit(width, t.Sign.Ellipsis)
	}
	return lines
}

// columnWidths narrows the columns until they fit. The first row holds the headings.
func columnWidths(rows [][]cells.Span, width int) []int {
	widths, bodies := make([]int, len(rows[0])), make([]int, len(rows[0]))
	total := -columnGap
	for i := range widths {
		for _, row := range rows[1:] {
			if i < len(row) {
				bodies[i] = max(bodies[i], cells.Width(row[i].Text))
			}
		}
		widths[i] = max(bodies[i], cells.Width(rows[0][i].Text))
		total += widths[i] + columnGap
	}
	for ; total > width && slices.Max(widths) > 2; total-- {
		widest := -1
		for i, w := range widths {
			if w > bodies[i] && (widest < 0 || w > widths[widest]) {
				widest = i
			}
		}
		if widest < 0 || widths[widest] <= 6 {
			widest = slices.Index(widths, slices.Max(widths))
		}
		widths[widest]--
	}
	return widths
}

func rowLines(row []cells.Span, widths []int) (lines []cells.Line) {
	x := 0
	for i, cell := range row {
		for y, part := range cells.Wrap(cells.Line{cell}, widths[i]) {
			if y == len(lines) {
				lines = append(lines, nil)
			}
			lines[y] = append(append(lines[y], cells.Blank(x-lines[y].Width())), part...)
		}
		x += widths[i] + columnGap
	}
	return lines
}
