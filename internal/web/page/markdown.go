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
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/renderer"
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
	// unfinished matches a lesson's name, and bold text that CommonMark rejects because it
	// borders on Chinese punctuation. Links, code and tags match first, so that they are skipped.
	unfinished = regexp.MustCompile(`(?s)<a .*?</a>|<code.*?</code>|<[^>]*>|\*\*[^*<\n]+\*\*|\b[a-z]+/\d\d(-[a-z0-9]+)*\b`)
	codeSpan   = regexp.MustCompile("`([^`]+)`")
	// scrollable lets the keyboard reach blocks that may scroll sideways.
	scrollable = strings.NewReplacer("<pre>", `<pre tabindex="0">`, "<table>", `<table tabindex="0">`)
)

// Markdown converts text, including tables, to HTML. Raw HTML stays text, images become
// their descriptions, and script addresses are dropped. If link is not nil, it returns the
// address of a lesson that the text names, such as "redis/04", or "" for none.
func Markdown(text string, link func(ref string) string) template.HTML {
	var b strings.Builder
	_ = converter().Convert([]byte(scene.Clean(text)), &b) // only the writer could fail
	out := unfinished.ReplaceAllStringFunc(strings.TrimSpace(b.String()), func(s string) string {
		switch {
		case s[0] == '*':
			return "<strong>" + strings.Trim(s, "*") + "</strong>"
		case s[0] != '<' && link != nil && link(s) != "":
			return `<a data-site href="` + html.EscapeString(link(s)) + `">` + s + "</a>"
		}
		return s
	})
	return template.HTML(scrollable.Replace(out))
}

// Inline converts a line that may come from a user's file. Only code spans are markup.
func Inline(text string) string {
	return codeSpan.ReplaceAllString(html.EscapeString(scene.Clean(text)), "<code>$1</code>")
}
