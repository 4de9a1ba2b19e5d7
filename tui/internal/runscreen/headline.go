package runscreen

import (
	"cmp"
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/scene"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/uitext"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// headlineForm is one way of wording a headline.
type headlineForm struct {
	notes, brief, narrow bool
	cut                  bool // long values lose their middle
	labels               int  // of so many sides
}

// headlineForms are tried in order.
var headlineForms = []headlineForm{
	{notes: true, labels: 4}, {labels: 4}, {narrow: true, labels: 4}, {brief: true, labels: 4},
	{brief: true, narrow: true, labels: 4}, {brief: true, narrow: true, labels: 2}, {brief: true, narrow: true, labels: 1},
	{brief: true, narrow: true, cut: true, labels: 2}, {narrow: true, cut: true},
}

// headlineLines returns the longest form of a headline that fits in width cells: one line, or three if
// thick. The chips then reach into the lines above and below, if the terminal has the signs.
func headlineLines(t *looks.Theme, lang i18n.Lang, h scene.Headline, width int, thick bool) []cells.Line {
	var line cells.Line
	for _, f := range headlineForms {
		w := headlineWriter{t, lang, f, thick, width}
		if f.cut {
			w.longest = max(width/max(len(h.Sides), 1)-6-min(f.labels, 1)*12, 5)
		}
		line = w.sentence(h)
		if line.Width() <= width {
			break
		}
	}
	line = line.Fit(width, t.Sign.Ellipsis)
	if !thick {
		return []cells.Line{line}
	}
	return []cells.Line{chipEdge(t, line, "▄"), line, chipEdge(t, line, "▀")}
}

// chipEdge returns a line with half blocks above or below the chips of another.
func chipEdge(t *looks.Theme, line cells.Line, block string) (out cells.Line) {
	if !t.Banded() {
		return nil
	}
	for _, s := range line {
		span := cells.Blank(cells.Width(s.Text))
		if s.Look&cells.Reverse != 0 {
			span = cells.Span{Text: strings.Repeat(block, cells.Width(s.Text)), Look: s.Look.Role()}
		}
		out = append(out, span)
	}
	return out
}

type headlineWriter struct {
	theme *looks.Theme
	lang  i18n.Lang
	headlineForm
	thick   bool
	longest int // cells of a value
}

func (w headlineWriter) text(t i18n.Text) string { return w.theme.Text(t.In(w.lang)) }

func (w headlineWriter) gap() cells.Span {
	if w.narrow {
		return cells.Blank(1)
	}
	return cells.Blank(2)
}

func (w headlineWriter) sentence(h scene.Headline) (line cells.Line) {
	var note cells.Span
	for i, side := range h.Sides {
		if i > 0 {
			line = append(line, w.gap())
		}
		if i == 1 && h.Sign != "" || i > 1 && h.Sign == scene.SignDeadlock {
			line = append(line, w.sign(h), w.gap())
		}
		label := side.Label
		if w.brief {
			label = cmp.Or(side.Brief, label)
		}
		if !label.IsZero() && i < w.labels {
			line = append(line, cells.Span{Text: w.text(label) + " ", Look: looks.Tone(side.Tone)})
		}
		line = append(line, w.chips(side)...)
		if !side.Note.IsZero() && (note.Text == "" || side.Tone == scene.ToneWrong) {
			note = cells.Span{Text: "  " + w.text(side.Note), Look: looks.Dim}
		}
	}
	if w.notes && note.Text != "" && h.Sign != scene.SignDeadlock {
		line = append(line, note)
	}
	return line
}

func (w headlineWriter) sign(h scene.Headline) cells.Span {
	sign := w.theme.Text(h.Sign)
	if h.Sign == scene.SignDeadlock && len(h.Sides) == 2 && w.notes && !h.Sides[0].Note.IsZero() { // it stands for both notes
		sign += " " + w.text(uitext.Deadlock) + " " + sign
	}
	return cells.Span{Text: sign, Look: looks.Tone(h.Tone) | cells.Bold}
}

// chips returns a side's value.
func (w headlineWriter) chips(side scene.Side) (line cells.Line) {
	chips := side.Chips
	if len(chips) == 0 {
		chips = []scene.Chip{{Tone: side.Tone, Text: side.Value}}
	}
	for i, c := range chips {
		if i > 0 {
			line = append(line, cells.Blank(1))
		}
		text, look := cells.FitMiddle(w.text(c.Text), w.longest, w.theme.Sign.Ellipsis), looks.Tone(c.Tone)|cells.Bold
		switch {
		case w.theme.ASCII:
			text = "[" + text + "]"
		case w.thick && !w.narrow && w.theme.Banded():
			text, look = "  "+text+"  ", look|cells.Reverse
		default:
			text, look = " "+text+" ", look|cells.Reverse
		}
		line = append(line, cells.Span{Text: text, Look: look})
	}
	return line
}
