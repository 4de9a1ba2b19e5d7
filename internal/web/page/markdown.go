package page

import (
	"html"
	"html/template"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	extast "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/renderer"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"

	"github.com/lockstep-sim/lockstep/internal/model/scene"
)

// converter lacks the parsers for raw HTML, which therefore stays text.
var converter = sync.OnceValue(func() goldmark.Markdown {
	without := func(parsers []util.PrioritizedValue, unwanted any) []util.PrioritizedValue {
		return slices.DeleteFunc(parsers, func(p util.PrioritizedValue) bool { return reflect.TypeOf(p.Value) == reflect.TypeOf(unwanted) })
	}
	return goldmark.New(
		goldmark.WithParser(parser.NewParser(
			parser.WithBlockParsers(without(parser.DefaultBlockParsers(), parser.NewHTMLBlockParser())...),
			parser.WithInlineParsers(without(parser.DefaultInlineParsers(), parser.NewRawHTMLParser())...),
		)),
		goldmark.WithExtensions(extension.NewTable(extension.WithTableCellAlignMethod(extension.TableCellAlignAttribute))),
		goldmark.WithRendererOptions(renderer.WithNodeRenderers(util.Prioritized(noImages{}, 0))),
	)
})

// noImages renders an image as its description.
type noImages struct{}

func (noImages) RegisterFuncs(r renderer.NodeRendererFuncRegisterer) {
	r.Register(ast.KindImage, func(util.BufWriter, []byte, ast.Node, bool) (ast.WalkStatus, error) { return ast.WalkContinue, nil })
}

var (
	// extraSyntax matches a lesson's name, and bold text that CommonMark rejects because it
	// borders on Chinese punctuation.
	extraSyntax = regexp.MustCompile(`\*\*[^*]+\*\*|\b[a-z]+/\d\d(-[a-z0-9]+)*\b`)
	codeSpan    = regexp.MustCompile("`([^`]+)`")
	// scrollable lets the keyboard reach blocks that may scroll sideways.
	scrollable = strings.NewReplacer("<pre>", `<pre tabindex="0">`, "<table>", `<table tabindex="0">`)
)

// Markdown converts text, including tables, to HTML. Raw HTML stays text, images become
// their descriptions, and script addresses are dropped. If link is not nil, it returns the
// address of a lesson that the text names, such as "redis/04", or "" for none.
func Markdown(text string, link func(ref string) string) template.HTML {
	source := []byte(scene.Clean(text))
	var b strings.Builder
	_ = converter().Renderer().Render(&b, source, parse(source, link)) // only the writer could fail
	return template.HTML(scrollable.Replace(strings.TrimSpace(b.String())))
}

// PlainText returns the words of a Markdown text, without its markup and its tables.
func PlainText(markdown string) string {
	source := []byte(scene.Clean(markdown))
	var b strings.Builder
	_ = ast.Walk(parse(source, nil), func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		if !entering || n.Kind() == extast.KindTable {
			return ast.WalkSkipChildren, nil
		}
		switch n := n.(type) {
		case *ast.Text:
			value := n.Value(source)
			if !n.IsRaw() {
				value = util.UnescapePunctuations(util.ResolveEntityNames(util.ResolveNumericReferences(value)))
			}
			b.Write(value)
			if n.SoftLineBreak() || n.HardLineBreak() {
				b.WriteByte('\n')
			}
		case *ast.AutoLink:
			b.Write(n.Label(source))
		case *ast.CodeBlock, *ast.FencedCodeBlock:
			b.WriteString("\n" + string(n.Lines().Value(source)))
		case *ast.Paragraph, *ast.TextBlock, *ast.Heading:
			b.WriteByte('\n')
		}
		return ast.WalkContinue, nil
	})
	return strings.TrimSpace(b.String())
}

// parse returns the tree of a text, with HTML tags around the matches of extraSyntax.
func parse(source []byte, link func(ref string) string) ast.Node {
	var visit func(parent ast.Node)
	visit = func(parent ast.Node) {
		for child := parent.FirstChild(); child != nil; child = child.NextSibling() {
			if t, ok := child.(*ast.Text); ok {
				for t.Merge(t.NextSibling(), source) { // an unmatched ** is a node of its own
					parent.RemoveChild(parent, t.NextSibling())
				}
				tagMatches(t, source, link)
			} else if kind := child.Kind(); kind != ast.KindLink && kind != ast.KindCodeSpan {
				visit(child)
			}
		}
	}
	doc := converter().Parser().Parse(text.NewReader(source))
	visit(doc)
	return doc
}

// tagMatches moves the text of t, up to its last match of extraSyntax, into nodes before t.
func tagMatches(t *ast.Text, source []byte, link func(ref string) string) {
	insert := func(start, stop int, tag string) {
		markup := ast.NewString([]byte(tag))
		markup.SetCode(true) // written as it is
		t.Parent().InsertBefore(t.Parent(), t, ast.NewTextSegment(text.NewSegment(start, stop)))
		t.Parent().InsertBefore(t.Parent(), t, markup)
	}
	offset := t.Segment.Start
	for _, m := range extraSyntax.FindAllIndex(source[offset:t.Segment.Stop], -1) {
		start, stop := offset+m[0], offset+m[1]
		switch match := string(source[start:stop]); {
		case match[0] == '*':
			insert(t.Segment.Start, start, "<strong>")
			insert(start+2, stop-2, "</strong>")
		case link != nil && link(match) != "":
			insert(t.Segment.Start, start, `<a data-site href="`+html.EscapeString(link(match))+`">`)
			insert(start, stop, "</a>")
		default:
			continue
		}
		t.Segment.Start = stop
	}
}

// Inline converts a line that may come from a user's file. Only code spans are markup.
func Inline(text string) string {
	return codeSpan.ReplaceAllString(html.EscapeString(scene.Clean(text)), "<code>$1</code>")
}
