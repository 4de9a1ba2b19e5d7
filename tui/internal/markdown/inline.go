package markdown

import (
	"regexp"
	"strings"

	"github.com/yuin/goldmark/v2/ast"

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
			line = l.with(l.style.Code).add(line, n.Value.Value(l.src))
		case *ast.Emphasis:
			line = l.with(l.style.Emphasis).inline(line, n)
		case *ast.Strong:
			line = l.with(l.style.Strong).inline(line, n)
		case *ast.AutoLink:
			line = l.add(line, "<"+n.Label.Str(l.src)+">")
		case *ast.Link:
			label := l.inline(nil, n)
			line = append(line, label...)
			if address := n.Destination.Str(l.src); strings.Contains(address, "://") && address != label.Text() {
				line = l.add(line, " <"+address+">")
			}
		default:
			line = l.inline(line, n)
		}
	}
	return line
}

var escapedSign = regexp.MustCompile(`\\([[:punct:]])`)

// text returns the content of a text node, with the line break that follows it.
func (l layout) text(n *ast.Text) string {
	text := escapedSign.ReplaceAllString(n.Value.Str(l.src), "$1")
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
