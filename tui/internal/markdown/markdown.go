// Package markdown lays out the syntax tree of package prose as lines for the terminal.
// It replaces Glamour, which in v1.0.0 does not wrap Chinese text in list items.
package markdown

import (
	"fmt"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	east "github.com/yuin/goldmark/v2/extension/ast"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/prose"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
)

// Style gives the parts of a text their looks.
type Style struct {
	Heading, Strong, Emphasis, Code, Quote cells.Look

	Bullet string // precedes a list item
	Bar    string // precedes the lines of a quote and of code
}

// minWidth is the room, in cells, that indentation leaves for text.
const minWidth = 6

// Render lays src out in lines of at most width cells, with an empty line between blocks.
func Render(src string, width int, style Style) []cells.Line {
	return slices.Concat(Sections(src, width, style)...)
}

// Sections returns the lines of [Render], split before the empty line above each heading.
func Sections(src string, width int, style Style) [][]cells.Line {
	l := layout{style: style, src: []byte(src), width: max(width, 4)}
	out := [][]cells.Line{nil}
	for n := range prose.Parse(l.src).Children() {
		if n.Kind() == ast.KindHeading && n.PreviousSibling() != nil {
			out = append(out, nil)
		}
		out[len(out)-1] = l.appendBlock(out[len(out)-1], n)
	}
	return out
}

// layout is the context of a node. Nested nodes get a changed copy.
type layout struct {
	style Style
	src   []byte
	width int
	look  cells.Look
}

func (l layout) with(look cells.Look) layout {
	l.look |= look
	return l
}

// appendBlock appends a block, after an empty line unless it is the first or continues a list.
func (l layout) appendBlock(lines []cells.Line, n ast.Node) []cells.Line {
	if before := n.PreviousSibling(); before != nil {
		inList := before.Kind() == ast.KindList || n.Parent().Kind() == ast.KindListItem
		if n.Kind() != ast.KindList || !inList {
			lines = append(lines, nil)
		}
	}
	return append(lines, l.block(n)...)
}

func (l layout) block(n ast.Node) (lines []cells.Line) {
	switch n := n.(type) {
	case *ast.Heading:
		return cells.Wrap(l.with(l.style.Heading).inline(nil, n), l.width)
	case *ast.List:
		number := n.Start
		for item := range n.Children() {
			mark := l.style.Bullet + " "
			if n.IsOrdered() {
				mark, number = fmt.Sprintf("%d%c ", number, n.Marker), number+1
			}
			lines = append(lines, l.nested(item, cells.Span{Text: mark}, cells.Blank(cells.Width(mark)))...)
		}
	case *ast.Blockquote:
		bar := cells.Span{Text: l.style.Bar + " ", Look: l.style.Quote}
		return l.with(l.style.Quote).nested(n, bar, bar)
	case *ast.CodeBlock:
		for line := range strings.Lines(n.Value.Str(l.src)) {
			lines = append(lines, l.code(line)...)
		}
	case *ast.ThematicBreak:
		return []cells.Line{{{Text: "---"}}}
	case *east.Table:
		return l.table(n)
	default:
		return cells.Wrap(l.inline(nil, n), l.width)
	}
	return lines
}

// nested lays out the blocks in a list item or quote, after a prefix for the first line
// and one for the rest. Where that leaves too little room, it drops the prefixes.
func (l layout) nested(n ast.Node, first, rest cells.Span) (lines []cells.Line) {
	if l.width-cells.Width(first.Text) < minWidth {
		first, rest = cells.Span{}, cells.Span{}
	}
	l.width -= cells.Width(first.Text)
	for child := range n.Children() {
		lines = l.appendBlock(lines, child)
	}
	if lines == nil { // keep the mark of an empty item
		lines = []cells.Line{nil}
	}
	return cells.Indent(lines, first, rest)
}

// code lays out a line of code. A long one continues with a further indent.
func (l layout) code(line string) []cells.Line {
	line = strings.TrimRight(strings.ReplaceAll(line, "\t", "    "), " \r\n")
	text := strings.TrimLeft(line, " ")
	bar := cells.Span{Text: l.style.Bar + " " + cells.Blank(min(len(line)-len(text), l.width-minWidth)).Text}
	return cells.Indent(cells.Hang(cells.Line{{Text: text, Look: l.style.Code}}, l.width-cells.Width(bar.Text), 2), bar, bar)
}
