package cells

import (
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"
)

// Canvas is a grid of cells to draw on.
type Canvas struct {
	width, height int
	cells         []cell
	replace       func(string) string
}

// cell holds one character. The cells that a wide character covers besides its
// first one have an empty text.
type cell struct {
	text string
	look Look
}

// NewCanvas returns a blank canvas. Every character that is not plain ASCII is
// passed through replace, unless that is nil; replace must keep the width.
func NewCanvas(width, height int, replace func(string) string) *Canvas {
	return &Canvas{
		width:   width,
		height:  height,
		cells:   slices.Repeat([]cell{{text: " "}}, width*height),
		replace: replace,
	}
}

// Area returns the whole canvas.
func (c *Canvas) Area() Area { return Area{canvas: c, w: c.width, h: c.height} }

// set writes one character of width w at a position inside the canvas.
func (c *Canvas) set(x, y, w int, text string, look Look) {
	row := c.cells[y*c.width : (y+1)*c.width]
	c.clear(row, x)
	if w == 2 {
		c.clear(row, x+1)
		row[x+1] = cell{look: look}
	}
	row[x] = cell{text: text, look: look}
}

// clear blanks what is left of a wide character when one of its halves is about
// to be overwritten.
func (c *Canvas) clear(row []cell, x int) {
	if row[x].text == "" && x > 0 {
		row[x-1].text = " "
	}
	if x+1 < len(row) && row[x+1].text == "" {
		row[x+1].text = " "
	}
}

// String returns the canvas as lines without trailing spaces. sgr returns the sequence
// that turns on a look; it is not called for 0, the terminal's default.
func (c *Canvas) String(sgr func(Look) string) string {
	var b strings.Builder
	b.Grow(2 * len(c.cells))
	for y := range c.height {
		if y > 0 {
			b.WriteByte('\n')
		}
		c.writeRow(&b, c.cells[y*c.width:(y+1)*c.width], sgr)
	}
	return b.String()
}

func (c *Canvas) writeRow(b *strings.Builder, row []cell, sgr func(Look) string) {
	end := len(row)
	for end > 0 && row[end-1].text == " " && row[end-1].look&(Reverse|Underline) == 0 && row[end-1].look.Band() == 0 {
		end--
	}
	on := ""
	for _, cell := range row[:end] {
		want := ""
		if cell.look != 0 {
			want = sgr(cell.look)
		}
		if want != on {
			if on != "" {
				b.WriteString(ansi.ResetStyle)
			}
			b.WriteString(want)
			on = want
		}
		b.WriteString(cell.text)
	}
	if on != "" {
		b.WriteString(ansi.ResetStyle)
	}
}

// Phrase is a piece of text on one row of a canvas.
type Phrase struct {
	Rect
	Text string
}

// Underlined returns the underlined phrases in reading order.
func (c *Canvas) Underlined() []Phrase {
	var out []Phrase
	for i, cell := range c.cells {
		if cell.look&Underline == 0 {
			continue
		}
		if x := i % c.width; x == 0 || c.cells[i-1].look&Underline == 0 {
			out = append(out, Phrase{Rect: NewRect(x, i/c.width, 0, 1)})
		}
		last := &out[len(out)-1]
		last.W++
		last.Text += cell.text
	}
	return out
}
