// Package prose parses the Markdown of lessons, so that all views read a text alike. The
// dialect is CommonMark with tables and without raw HTML, adapted to Chinese text.
package prose

import (
	"bytes"
	"regexp"
	"strings"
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

// Code returns Markdown that shows plain text as code, on one line.
func Code(text string) string {
	text = strings.NewReplacer("\n", " ", "\r", " ").Replace(text)
	fence := "`"
	for strings.Contains(text, fence) {
		fence += "`"
	}
	if fence != "`" {
		text = " " + text + " "
	}
	return fence + text + fence
}

// dialect has goldmark's default parsers, except those for HTML, which therefore stays text.
var dialect = sync.OnceValue(func() parser.Parser {
	return parser.New(
		parser.WithDefaultParsers(false),
		parser.WithBlockParsers(inOrder(
			parser.NewSetextHeadingParser(), parser.NewThematicBreakParser(), parser.NewListParser(), parser.NewListItemParser(),
			parser.NewCodeBlockParser(), parser.NewATXHeadingParser(), parser.NewFencedCodeBlockParser(),
			parser.NewBlockquoteParser(), parser.NewParagraphParser())...),
		parser.WithInlineParsers(inOrder[parser.InlineParser](
			parser.NewCodeSpanParser(), parser.NewLinkParser(), parser.NewAutoLinkParser(),
			asterisks{}, parser.NewEmphasisParser())...),
		parser.WithExtensions(extension.NewTableParser()),
	)
})

func inOrder[P any](parsers ...P) (out []util.PrioritizedValue[P]) {
	for i, p := range parsers {
		out = append(out, util.Prioritized(p, i))
	}
	return out
}

// asterisks parses emphasis, and departs from CommonMark in two rules. Beside Chinese text asterisks
// need no space, as in "**锁没了。**于是", and within "2*TTL" they are no markup.
type asterisks struct{}

func (asterisks) Trigger() []byte { return []byte{'*'} }

func (a asterisks) Parse(_ ast.Node, block text.Reader, pc parser.Context) ast.Node {
	line, segment := block.PeekLine()
	rest := bytes.TrimLeft(line, "*")
	length := len(line) - len(rest)
	before, after := block.PrecedingCharacter(), ' '
	if len(rest) > 0 {
		after, _ = utf8.DecodeRune(rest)
	}
	opens, closes := parser.IsLeftFlankingDelimiterRun(before, after), parser.IsRightFlankingDelimiterRun(before, after)
	switch {
	case chinese(before) || chinese(after):
		opens, closes = !unicode.IsSpace(after), !unicode.IsSpace(before)
	case length == 1 && alphanumeric(before) && alphanumeric(after):
		opens = false
	}
	d := parser.NewDelimiter(opens, closes, length, '*', a)
	d.Value = text.NewSingleLineValueFromSegment(segment.WithStop(segment.Start+length), block.Decoder())
	block.Advance(length)
	pc.PushDelimiter(d)
	return d
}

func (asterisks) IsDelimiter(b byte) bool { return b == '*' }

func (asterisks) CanOpenCloser(opener, closer *parser.Delimiter) bool {
	return opener.Char == closer.Char
}

func (asterisks) OnMatch(length int) ast.Node {
	if length == 1 {
		return ast.NewEmphasis()
	}
	return ast.NewStrong()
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
