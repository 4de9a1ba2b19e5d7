// Package prose parses the Markdown of lessons, so that all views read a text alike. The
// dialect is CommonMark with tables and without raw HTML, adapted to Chinese text.
package prose

import (
	"bytes"
	"regexp"
	"sync"
	"unicode"
	"unicode/utf8"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/text"
	"github.com/yuin/goldmark/v2/util"
)

// Parse returns the syntax tree of src, whose nodes refer to src. Every text is valid
// Markdown. Parse is safe for concurrent use.
func Parse(src []byte) ast.Node {
	tree := dialect().Parse(src)
	joinChineseLines(tree, src)
	return tree
}

// markup matches the signs that Markdown reads anywhere, and the number that starts a list.
var markup = regexp.MustCompile(`^(\d+)([.)])|([\\*\x60\[\]_#<>&|~+-])`)

// Escape returns Markdown that shows a line of plain text as it is.
func Escape(line string) string { return markup.ReplaceAllString(line, `$1\$2$3`) }

// dialect has goldmark's default parsers, except those for HTML, which therefore stays text.
var dialect = sync.OnceValue(func() parser.Parser {
	return parser.New(
		parser.WithDefaultParsers(false),
		parser.WithBlockParsers(inOrder(
			parser.NewSetextHeadingParser(), parser.NewThematicBreakParser(), parser.NewListParser(), parser.NewListItemParser(),
			parser.NewCodeBlockParser(), parser.NewATXHeadingParser(), parser.NewFencedCodeBlockParser(),
			parser.NewBlockquoteParser(), parser.NewParagraphParser())...),
		parser.WithInlineParsers(inOrder[parser.InlineParser](
			parser.NewCodeSpanParser(), parser.NewLinkParser(), parser.NewAutoLinkParser(), emphasis{parser.NewEmphasisParser()})...),
		parser.WithExtensions(extension.NewTableParser()),
	)
})

func inOrder[P any](parsers ...P) (out []util.PrioritizedValue[P]) {
	for i, p := range parsers {
		out = append(out, util.Prioritized(p, i))
	}
	return out
}

// emphasis departs from CommonMark in two rules for asterisks. Beside Chinese text they
// need no space, as in "**锁没了。**于是", and within "2*TTL" they are no markup.
type emphasis struct{ parser.InlineParser }

func (e emphasis) Parse(parent ast.Node, block text.Reader, pc parser.Context) ast.Node {
	before := block.PrecedingCharacter()
	line, _ := block.PeekLine()
	node := e.InlineParser.Parse(parent, block, pc)
	d, ok := node.(*parser.Delimiter)
	if !ok || d.Char != '*' || d.Length == len(line) {
		return node
	}
	switch after, _ := utf8.DecodeRune(line[d.Length:]); {
	case chinese(before) || chinese(after):
		d.CanOpen, d.CanClose = !unicode.IsSpace(after), !unicode.IsSpace(before)
	case d.Length == 1 && alphanumeric(before) && alphanumeric(after):
		d.CanOpen = false
	}
	return d
}

// joinChineseLines removes the line breaks that do not stand for a space: those between
// Chinese characters, and beside Chinese punctuation.
func joinChineseLines(n ast.Node, src []byte) {
	if t, ok := n.(*ast.Text); ok && t.SoftLineBreak() {
		stop := t.Value.Index().Stop
		last, _ := utf8.DecodeLastRune(bytes.TrimRight(src[:stop], "*"))
		first, _ := utf8.DecodeRune(bytes.TrimLeft(src[stop:], " \t\r\n>*"))
		joined := chinese(last) && chinese(first) || chinesePunctuation(last) || chinesePunctuation(first)
		t.SetSoftLineBreak(!joined)
	}
	for child := n.FirstChild(); child != nil; child = child.NextSibling() {
		joinChineseLines(child, src)
	}
}

func chinese(r rune) bool { return unicode.Is(unicode.Han, r) || chinesePunctuation(r) }

func chinesePunctuation(r rune) bool {
	cjkSymbol := '\u3000' <= r && r <= '\u303f'
	fullWidth := '\uff00' <= r && r <= '\uff60'
	return (cjkSymbol || fullWidth) && unicode.IsPunct(r)
}

func alphanumeric(r rune) bool { return r < utf8.RuneSelf && util.IsAlphaNumeric(byte(r)) }
