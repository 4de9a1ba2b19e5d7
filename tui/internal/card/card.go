// Package card lays out the framed text below a run, in which narration, questions, menus and
// results appear. It knows nothing about what they say.
package card

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// Card is a frame with rows of text. Create one with [New].
type Card struct {
	// Foot is the text at the left of the bottom border. It gives way to Enter.
	Foot cells.Line
	// Enter says in the bottom border what that key does, in several forms, longest first.
	Enter []string
	// Least is the height with the borders that empty rows fill up to, if there is room.
	Least int
	// Flush keeps the first row under the top border, however few rows follow.
	Flush bool
	// Sideless leaves out the sides of the frame, so that the rows can be selected and pasted.
	Sideless bool
	// Name names a choice, counted from 0. It is [Number] unless changed.
	Name func(choice int) string

	theme  *looks.Theme
	width  int
	title  string
	look   cells.Look
	remark cells.Span
	rows   []row
	chosen int // the row that stays in view, from 1; 0 for none
}

type row struct {
	line  cells.Line
	extra bool
	click func(x int)
}

// Margin is the number of columns that the two sides of the frame take.
const Margin = 4

// New returns a card that is width cells wide, with a frame of the given look. The first form
// of the title that fits goes into the top border; if none does, the longest goes below it.
func New(theme *looks.Theme, width int, look cells.Look, titles ...string) *Card {
	c := &Card{Name: Number, theme: theme, width: width, look: look}
	if i := slices.IndexFunc(titles, func(t string) bool { return cells.Width(t) <= width-6 }); i >= 0 {
		c.title = titles[i]
	} else if len(titles) > 0 {
		c.Say(titles[0], look|cells.Bold)
	}
	return c
}

// Remark puts a text at the right of the top border or, without room there, on a row.
func (c *Card) Remark(text string, look cells.Look) {
	if !c.FitsRemark(text) {
		c.Say(text, look)
		return
	}
	c.remark = cells.Span{Text: text, Look: look}
}

// FitsRemark reports whether the top border has room for a remark.
func (c *Card) FitsRemark(text string) bool {
	return c.remark.Text == "" && cells.Width(c.title+text)+10 <= c.width
}

// Width returns the number of cells in a row.
func (c *Card) Width() int { return c.width - Margin }

// Measure returns the length of a line of prose, in cells.
func (c *Card) Measure() int { return min(c.Width(), looks.MaxMeasure) }

// Say adds plain text, wrapped. An empty text adds nothing.
func (c *Card) Say(text string, look cells.Look) {
	for line := range strings.Lines(text) {
		c.Add(cells.Wrap(cells.Line{{Text: strings.TrimSuffix(line, "\n"), Look: look}}, c.Measure())...)
	}
}

// Add adds lines as they are.
func (c *Card) Add(lines ...cells.Line) {
	for _, l := range lines {
		c.rows = append(c.rows, row{line: l})
	}
}

// Extra adds lines that are left out before the card needs a second page.
func (c *Card) Extra(lines ...cells.Line) {
	for _, l := range lines {
		c.rows = append(c.rows, row{line: l, extra: true})
	}
}

// Gap adds an empty row after a row with text. Empty rows are the first to be left out.
func (c *Card) Gap() {
	if n := len(c.rows); n > 0 && len(c.rows[n-1].line) > 0 {
		c.Add(nil)
	}
}

// Item adds an entry of a menu: a head, and a text that wraps beside it. A chosen entry
// stays in view. A click reports its column, counted from the start of the head.
func (c *Card) Item(head, text cells.Line, chosen bool, click func(x int)) {
	lines := []cells.Line{nil}
	if text != nil {
		lines = cells.Wrap(text, c.Width()-head.Width())
	}
	for _, l := range lines {
		c.rows = append(c.rows, row{line: slices.Concat(head, l), click: click})
		head = cells.Line{cells.Blank(head.Width())}
	}
	if chosen {
		c.chosen = len(c.rows)
	}
}

// Pointer returns the two cells before an entry, and the look of the entry's text.
func (c *Card) Pointer(chosen bool) (cells.Span, cells.Look) {
	if chosen {
		return cells.Span{Text: c.theme.Sign.Selected + " ", Look: looks.Yours}, looks.Title
	}
	return cells.Blank(2), looks.Plain
}

// Pad appends spaces to s until it is width cells wide.
func Pad(s string, width int) string { return s + cells.Blank(width-cells.Width(s)).Text }

// Key returns the label of a key as a chip.
func Key(t *looks.Theme, label string, look cells.Look) cells.Span {
	if t.ASCII {
		return cells.Span{Text: "[" + label + "]", Look: look | cells.Bold}
	}
	return cells.Span{Text: " " + label + " ", Look: look | cells.Reverse | cells.Bold}
}

// Prepend adds lines before all others, and an empty row after them.
func (c *Card) Prepend(lines ...cells.Line) { c.PrependWith(func() { c.Add(lines...) }) }

// PrependWith is like [Card.Prepend] for the rows that a function adds.
func (c *Card) PrependWith(add func()) {
	rest, chosen := c.rows, c.chosen
	c.rows = nil
	add()
	c.Gap()
	if chosen > 0 {
		c.chosen = chosen + len(c.rows)
	}
	c.rows = append(c.rows, rest...)
}
