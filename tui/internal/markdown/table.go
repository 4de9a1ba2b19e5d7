package markdown

import (
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
)

// tableGap is the space between two columns.
const tableGap = 2

// widestWord caps the width that a run of Chinese characters needs, since it can break anywhere.
const widestWord = 8

// table lays out a table. One that is too wide is transposed or, failing that, becomes a list.
func (l layout) table(n ast.Node) (lines []cells.Line) {
	header := n.FirstChild()
	rows := [][]ast.Node{slices.Collect(header.Children())} // goldmark gives all rows the length of the first
	if body := header.NextSibling(); body != nil {
		for row := range body.Children() {
			rows = append(rows, slices.Collect(row.Children()))
		}
	}
	for _, t := range [][][]ast.Node{rows, transposed(rows)} {
		if widths, ok := l.columnWidths(t); ok {
			lines = l.with(l.style.Strong).tableRow(t[0], widths)
			for _, row := range t[1:] {
				lines = append(lines, l.tableRow(row, widths)...)
			}
			return lines
		}
	}
	return l.tableList(rows)
}

func transposed(rows [][]ast.Node) [][]ast.Node {
	out := make([][]ast.Node, len(rows[0]))
	for j := range out {
		out[j] = slicex.Map(rows, func(row []ast.Node) ast.Node { return row[j] })
	}
	return out
}

// columnWidths returns widths at which no word breaks, if there are any. Spare room goes
// to the columns that lack the most.
func (l layout) columnWidths(rows [][]ast.Node) (widths []int, ok bool) {
	left := l.width - tableGap*(len(rows[0])-1)
	wanted := make([]int, len(rows[0]))
	for j := range rows[0] {
		least := 1
		for _, row := range rows {
			text := l.inline(nil, row[j])
			wanted[j] = max(wanted[j], text.Width())
			least = max(least, wordWidth(text.Text()))
		}
		widths = append(widths, least)
		left -= least
	}
	if left < 0 {
		return nil, false
	}
	for ; left > 0; left-- {
		most := 0
		for j := range widths {
			if wanted[j]-widths[j] > wanted[most]-widths[most] {
				most = j
			}
		}
		if widths[most] >= wanted[most] {
			break
		}
		widths[most]++
	}
	return widths, true
}

// wordWidth returns the width of the longest word.
func wordWidth(text string) int {
	widest := 0
	for word := range strings.FieldsSeq(text) {
		w := cells.Width(word)
		if w > len([]rune(word)) {
			w = min(w, widestWord)
		}
		widest = max(widest, w)
	}
	return widest
}

// tableRow lays out a row, over as many lines as its tallest cell needs.
func (l layout) tableRow(row []ast.Node, widths []int) []cells.Line {
	var texts []cells.Line
	for _, n := range row {
		texts = append(texts, l.inline(nil, n))
	}
	return cells.TableRow(texts, widths, tableGap)
}

// tableList lays out each row as a list under its first cell.
func (l layout) tableList(rows [][]ast.Node) (lines []cells.Line) {
	bullet := cells.Span{Text: l.style.Bullet + " "}
	indent := cells.Width(bullet.Text)
	for i, row := range rows[1:] {
		if i > 0 {
			lines = append(lines, nil)
		}
		lines = append(lines, cells.Wrap(l.with(l.style.Strong).inline(nil, row[0]), l.width)...)
		for j := 1; j < len(row); j++ {
			item := l.inline(l.add(l.inline(nil, rows[0][j]), ": "), row[j])
			lines = append(lines, cells.Indent(cells.Wrap(item, l.width-indent), bullet, cells.Blank(indent))...)
		}
	}
	return lines
}
