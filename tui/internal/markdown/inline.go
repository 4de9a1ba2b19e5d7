package markdown

import (
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/util"

	"github.com/lockstep-sim/lockstep/tui/internal/cells"
)

// inline appends the text within a node to a line. Entities such as &#27; stay as they are
// written, so that they cannot bring in control characters.
func (l layout) inline(line cells.Line, parent ast.Node) cells.Line {
	for n := parent.FirstChild(); n != nil; n = n.NextSibling() {
		switch n := n.(type) {
		case *ast.Text:
			line = l.add(line, l.text(n))
		case *ast.CodeSpan:
			line = l.with(l.style.Code).inline(line, n)
		case *ast.Emphasis:
			look := l.style.Emphasis
			if n.Level > 1 {
				look = l.style.Strong
			}
			line = l.with(look).inline(line, n)
		case *ast.AutoLink:
			line = l.add(line, "<"+string(n.Label(l.src))+">")
		case *ast.Link:
			label := l.inline(nil, n)
			line = append(line, label...)
			if address := string(n.Destination); strings.Contains(address, "://") && address != label.Text() {
				line = l.add(line, " <"+address+">")
			}
		default:
			line = l.inline(line, n)
		}
	}
	return line
}

// text returns the content of a text node, with the line break that follows it.
func (l layout) text(n *ast.Text) string {
	if n.IsRaw() { // in a code span
		return strings.ReplaceAll(strings.ReplaceAll(string(n.Value(l.src)), "\r\n", " "), "\n", " ")
	}
	text := string(util.UnescapePunctuations(n.Value(l.src)))
	switch {
	case n.HardLineBreak():
		return text + "\n"
	case n.SoftLineBreak():
		return text + " "
	}
	return text
}

func (l layout) add(line cells.Line, text string) cells.Line {
	if text == "" {
		return line
	}
	return append(line, cells.Span{Text: text, Look: l.look})
}
