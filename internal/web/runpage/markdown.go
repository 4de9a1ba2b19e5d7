package runpage

import (
	"fmt"
	"html"
	"html/template"
	"io"
	"regexp"
	"strings"
	"sync"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	extast "github.com/yuin/goldmark/v2/extension/ast"
	"github.com/yuin/goldmark/v2/renderer"
	mdhtml "github.com/yuin/goldmark/v2/renderer/html"
	"github.com/yuin/goldmark/v2/text"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/prose"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/scene"
)

// htmlRenderer writes the tree of package prose.
var htmlRenderer = sync.OnceValue(func() mdhtml.Renderer {
	tables := extension.NewTableHTMLRenderer(extension.WithTableCellAlignMethod(extension.TableCellAlignAttribute))
	return mdhtml.New(
		mdhtml.WithExtensions(tables),
		mdhtml.WithNodeRendererDecorator(ast.KindImage, func(mdhtml.NodeRenderer) mdhtml.NodeRenderer {
			return mdhtml.NodeRendererFunc(renderDescription)
		}),
		mdhtml.WithNodeRenderer(kindLessonLink, mdhtml.NodeRendererFunc(renderLessonLink)),
	)
})

// renderDescription leaves only the children of an image, which describe it.
func renderDescription(io.Writer, []byte, ast.Node, bool, renderer.Context) (ast.WalkStatus, error) {
	return ast.WalkContinue, nil
}

var kindLessonLink = ast.NewNodeKind("LessonLink")

// lessonLink is a link within the site.
type lessonLink struct {
	ast.BaseInline
	href, name string
}

func (*lessonLink) Kind() ast.NodeKind { return kindLessonLink }

func (l *lessonLink) Dump([]byte) *ast.NodeDump { return ast.NewNodeDump(l, nil) }

func renderLessonLink(w io.Writer, _ []byte, n ast.Node, entering bool, _ renderer.Context) (_ ast.WalkStatus, err error) {
	if l := n.(*lessonLink); entering {
		_, err = fmt.Fprintf(w, `<a data-site href="%s">%s</a>`, html.EscapeString(l.href), html.EscapeString(l.name))
	}
	return ast.WalkContinue, err
}

var (
	lessonName = regexp.MustCompile(`\b([a-z]+/\d\d|incidents/[a-z]+)(-[a-z0-9]+)*\b`)
	codeSpan   = regexp.MustCompile("`([^`]+)`")
	// scrollable lets the keyboard reach blocks that may scroll sideways.
	scrollable = strings.NewReplacer("<pre>", `<pre tabindex="0">`, "<table>", `<table tabindex="0">`)
)

// Markdown converts text, including tables, to HTML. Raw HTML stays text, images become
// their descriptions, and script addresses are dropped. If link is not nil, it returns the
// address of a lesson that the text names, such as "redis/04", or "" for none.
func Markdown(text string, link func(ref string) string) template.HTML {
	source := []byte(scene.Clean(text))
	tree := prose.Parse(source)
	if link != nil {
		linkLessons(tree, source, link)
	}
	var b strings.Builder
	_ = htmlRenderer().Render(&b, source, tree) // only the writer could fail
	// An entity such as &#27; has become a character only now.
	return template.HTML(scrollable.Replace(strings.TrimSpace(scene.Clean(b.String()))))
}

// PlainText returns the words of a Markdown text, without its markup and its tables.
func PlainText(markdown string) string {
	source := []byte(scene.Clean(markdown))
	var b strings.Builder
	_ = ast.Walk(prose.Parse(source), func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		if !entering || n.Kind() == extast.KindTable {
			return ast.WalkSkipChildren, nil
		}
		switch n := n.(type) {
		case *ast.Text:
			b.WriteString(n.Value.Value(source))
			if n.SoftLineBreak() || n.HardLineBreak() {
				b.WriteByte('\n')
			}
		case *ast.AutoLink:
			b.WriteString(n.Label.Value(source))
		case *ast.CodeSpan:
			b.WriteString(n.Value.Value(source))
		case *ast.CodeBlock:
			b.WriteString("\n" + n.Value.Str(source))
		case *ast.Paragraph, *ast.Heading:
			b.WriteByte('\n')
		}
		return ast.WalkContinue, nil
	})
	return strings.TrimSpace(scene.Clean(b.String()))
}

// linkLessons makes a link of each lesson's name in the text below parent.
func linkLessons(parent ast.Node, source []byte, link func(ref string) string) {
	for child := parent.FirstChild(); child != nil; child = child.NextSibling() {
		t, ok := child.(*ast.Text)
		if !ok {
			if child.Kind() != ast.KindLink {
				linkLessons(child, source, link)
			}
			continue
		}
		words, done := t.Value.Value(source), 0
		for _, m := range lessonName.FindAllStringIndex(words, -1) {
			l := &lessonLink{name: words[m[0]:m[1]]}
			l.href = link(l.name)
			if l.href == "" {
				continue
			}
			l.Init(l)
			parent.InsertBefore(t, ast.NewText(literal(words[done:m[0]])))
			parent.InsertBefore(t, l)
			done = m[1]
		}
		t.Value = literal(words[done:])
	}
}

func literal(words string) text.SingleLineValue {
	return text.NewSingleLineValueFromString(words, text.IdentityDecoder)
}

// Inline converts a line that may come from a user's file. Only code spans are markup.
func Inline(text string) string {
	return codeSpan.ReplaceAllString(html.EscapeString(scene.Clean(text)), "<code>$1</code>")
}

var beforeUnit = regexp.MustCompile(`(\d) (m?s\b|毫?秒)`)

// KeepUnits puts a no-break space between each time and its unit.
func KeepUnits(text string) string { return beforeUnit.ReplaceAllString(text, "$1\u00a0$2") }
