package card

import (
	"slices"
	"strconv"

	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// The numbers of cells between two choices in a row.
const (
	usualGap = 4
	leastGap = 2
)

// Choices adds numbered answers, in one row if they fit and otherwise one below the other.
// pointer is the highlighted one, from 1, or 0. A click calls choose with an index.
func (c *Card) Choices(texts []string, pointer int, choose func(int)) {
	choice := func(i int) (head, text cells.Line) {
		mark, look := cells.Blank(1), looks.Plain
		if i+1 == pointer {
			mark, look = cells.Span{Text: c.theme.Sign.Selected, Look: looks.Yours}, looks.Title
		}
		return cells.Line{Key(c.theme, c.Name(i), looks.Yours), mark}, cells.Line{{Text: texts[i], Look: look}}
	}
	gap, need := usualGap, 0
	for i := range texts {
		head, text := choice(i)
		need += head.Width() + text.Width()
	}
	if need+usualGap*(len(texts)-1) > c.Width() {
		gap = leastGap
	}
	var all cells.Line
	var ends []int
	for i := range texts {
		head, text := choice(i)
		all = slices.Concat(all, head, text, cells.Line{cells.Blank(gap)})
		ends = append(ends, all.Width())
	}
	if len(all) > 0 && all.Width()-gap <= c.Width() {
		c.Item(all[:len(all)-1], nil, pointer > 0, func(x int) {
			if i, _ := slices.BinarySearch(ends, x+1); i < len(ends) {
				choose(i)
			}
		})
		return
	}
	for i := range texts {
		head, text := choice(i)
		c.Item(head, text, i+1 == pointer, func(int) { choose(i) })
	}
}

// Number names a choice, counted from 0, by the key that picks it.
func Number(choice int) string { return strconv.Itoa(choice + 1) }
