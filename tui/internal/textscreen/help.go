package textscreen

import (
	"slices"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/uitext"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// LegendScreen is a screen whose signs the help explains.
type LegendScreen interface {
	Legend() (signs []looks.Meaning, footnote i18n.Text)
}

const helpName = "help"

// HelpKey returns the key that opens the help for the top screen: its first page if it has
// one, then all of it. Once more, it closes the help.
func HelpKey(app *screen.App) screen.Key {
	onFirst := func() bool { _, ok := onTop[firstHelp](app); return ok }
	return screen.Key{
		Names: []string{"?"}, Help: i18n.New("this help", "本帮助"),
		Do: func() { turnHelp(app) },
		Hints: []screen.Hint{
			{Rank: screen.Pinned, Text: i18n.New("help", "帮助"), When: func() bool { return !onFirst() }},
			{Rank: screen.Pinned, Text: i18n.New("all keys and signs", "全部按键和符号"), When: onFirst},
		},
	}
}

func turnHelp(app *screen.App) {
	all := help{app, app.Top()}
	switch first, shown := onTop[firstHelp](app); {
	case shown:
		app.Pop()
		toggle(app, helpName, first.help)
	case len(all.firstKeys()) > 0:
		toggle(app, helpName, firstHelp{all})
	default:
		toggle(app, helpName, all)
	}
}

// Widths in the help, in cells.
const (
	keyColumn  = 12
	twoColumns = 76 // from this width on, keys and signs are side by side
)

type help struct {
	app   *screen.App
	about screen.Screen
}

func (h help) heading() string { return i18n.New("help", "帮助").In(h.app.Lang) }

func (h help) document() document {
	width := h.app.Width - 2
	signs, ok := h.about.(LegendScreen)
	if !ok {
		return newDocument(column{sections: h.keys(width)})
	}
	if width < twoColumns {
		keys := h.keys(width)
		last := &keys[len(keys)-1]
		last.lines = append(last.lines, nil)
		return newDocument(column{sections: append(keys, h.legend(signs, width)...)})
	}
	left := width * 55 / 100
	return newDocument(column{sections: h.keys(left - 2)}, column{left, h.legend(signs, width-left)})
}

// keys lists the screen's keys, with the reason for each unavailable one.
func (h help) keys(width int) []section {
	lang := h.app.Lang
	out := []section{h.subheading(uitext.Keys)}
	for _, k := range h.about.Keys() {
		if k.Help.IsZero() {
			continue
		}
		names := k.Names
		for len(names) > 1 && cells.Width(h.app.KeyLabels(names)) >= keyColumn {
			names = names[:len(names)-1]
		}
		name := h.app.KeyLabels(names)
		text := cells.Line{{Text: k.Help.In(lang)}}
		if reason := k.WhyOff(); !reason.IsZero() {
			text[0].Look = looks.Dim
			text = append(text, cells.Span{Text: txt.WithReason.Format(lang, reason.In(lang)), Look: looks.Dim})
		}
		out = append(out, explained(cells.Span{Text: name, Look: looks.Accent}, keyColumn, text, width))
	}
	if c, ok := h.about.(screen.Counter); ok {
		out = append(out, h.note(c.CountHelp(), width))
	}
	return append(out, h.note(i18n.New("mouse: the wheel moves, a click chooses", "鼠标：滚轮移动，点击选择"), width))
}

func (h help) legend(s LegendScreen, width int) []section {
	signs, footnote := s.Legend()
	return slices.Concat(
		[]section{h.subheading(i18n.New("Signs", "符号"))},
		h.signs(signs, 0, width),
		[]section{h.note(footnote, width)},
	)
}

// signs explains signs in a column that begins at least at cell at, and after the widest sign.
func (h help) signs(signs []looks.Meaning, at, width int) (out []section) {
	at = max(at, widestSign(signs)+1)
	for _, m := range signs {
		text := cells.Line{{Text: m.Text.In(h.app.Lang)}}
		out = append(out, explained(cells.Span{Text: m.Sign, Look: m.Look}, at, text, width))
	}
	return out
}

func widestSign(signs []looks.Meaning) int {
	widest := 0
	for _, m := range signs {
		widest = max(widest, cells.Width(m.Sign))
	}
	return widest
}

func (h help) subheading(text i18n.Text) section {
	return section{lines: []cells.Line{{{Text: text.In(h.app.Lang), Look: looks.Title}}}}
}

func (h help) note(text i18n.Text, width int) section {
	return section{lines: cells.Wrap(cells.Line{{Text: text.In(h.app.Lang), Look: looks.Dim}}, width)}
}

// explained renders a key or sign, and its meaning from column at on.
func explained(what cells.Span, at int, text cells.Line, width int) section {
	lines := cells.Indent(cells.Wrap(text, width-at), cells.Blank(at-cells.Width(what.Text)), cells.Blank(at))
	return section{lines: cells.Indent(lines, what, cells.Span{})}
}
