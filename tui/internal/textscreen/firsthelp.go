package textscreen

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/uitext"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/figure"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// firstHelp is the first page of the help: the keys and signs that a newcomer needs.
type firstHelp struct{ help }

// firstKeys returns the keys of the first page: those without a hint, then in the footer's order.
func (h help) firstKeys() []screen.Key {
	keys := slices.DeleteFunc(slices.Clone(h.about.Keys()), func(k screen.Key) bool { return k.First.IsZero() })
	rank := func(k screen.Key) int {
		if len(k.Hints) == 0 {
			return 0
		}
		return k.Hints[0].Rank
	}
	slices.SortStableFunc(keys, func(a, b screen.Key) int { return rank(a) - rank(b) })
	return keys
}

func (h firstHelp) document() document {
	width, keys := h.app.TextWidth(), h.firstKeys()
	var signs []looks.Meaning
	if s, ok := h.about.(LegendScreen); ok {
		signs, _ = s.Legend()
		signs = signs[:min(len(signs), figure.FirstSigns)]
	}
	widest := widestSign(signs)
	for _, k := range keys {
		widest = max(widest, cells.Width(h.label(k)))
	}
	at := 2 + widest
	out := []section{h.rule(i18n.New("Keys to begin with", "常用按键"), width)}
	for _, k := range keys {
		name := cells.Span{Text: h.label(k), Look: looks.Accent | cells.Bold}
		out = append(out, explained(name, at, cells.Line{{Text: k.First.In(h.app.Lang)}}, width))
	}
	if len(signs) == 0 {
		return newDocument(column{sections: out})
	}
	out = append(out, h.rule(i18n.New("Signs to begin with", "常用符号"), width))
	out = append(out, h.signs(signs, at, width)...)
	// Bands in neighbouring rows would merge, so blank rows part them if the page has room.
	if len(newDocument(column{sections: out}).lines)+len(signs)-1 <= h.app.TextRows() {
		for i := len(out) - len(signs); i < len(out)-1; i++ {
			out[i].lines = append(out[i].lines, nil)
		}
	}
	return newDocument(column{sections: out})
}

// label names a key as its hint does, which may be a pair such as ← →.
func (h firstHelp) label(k screen.Key) string {
	for _, hint := range k.Hints {
		if slices.Contains(hint.Keys, k.Names[0]) {
			return h.app.KeyLabels(hint.Keys)
		}
	}
	return h.app.Theme.KeyName(k.Names[0])
}

// rule returns a blank line and a subheading that a rule continues.
func (h firstHelp) rule(title i18n.Text, width int) section {
	text := title.In(h.app.Lang) + " "
	rule := strings.Repeat(h.app.Theme.Sign.Rule, max(width-cells.Width(text), 0))
	return section{lines: []cells.Line{nil, {{Text: text, Look: looks.Title}, {Text: rule, Look: looks.Ghost}}}}
}

// fewKeys returns the keys of the help's first page. A search goes through the full help.
func (p *page) fewKeys() []screen.Key {
	scroll := screen.LineKeys(i18n.New("scroll", "滚动"), p.scrollBy)
	scroll[0].Hints[0].When = func() bool { return len(p.document().lines) > p.app.TextRows() }
	closeText := uitext.Close
	return slices.Concat(
		[]screen.Key{
			{
				Names: []string{"q", "esc", "enter"}, Help: closeText,
				Do: p.app.Pop, Hints: []screen.Hint{{Rank: 5, Text: closeText}},
			},
			{Names: []string{"/"}, Help: txt.HintSearch, Do: func() {
				turnHelp(p.app)
				p.app.Top().(*page).beginSearch()
			}},
		},
		scroll,
		screen.PageKeys(func() int { return p.app.TextRows() - 1 }, p.scrollBy),
		p.app.GlobalKeys(nil),
	)
}
