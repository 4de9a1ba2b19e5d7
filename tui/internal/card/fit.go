package card

import "slices"

// Form says how much of a card is shown.
type Form int

// The forms, in the order in which a card gives way.
const (
	Whole Form = iota
	Dense      // without empty rows
	Brief      // without extra rows either
)

// borders is the number of rows that the frame takes.
const borders = 2

func (r row) shows(f Form) bool {
	return f == Whole || len(r.line) > 0 && (f == Dense || !r.extra)
}

// rowsIn returns the rows of a form, and the position of the chosen one among them, from 1.
func (c *Card) rowsIn(f Form) (rows []row, chosen int) {
	for i, r := range c.rows {
		if r.shows(f) {
			rows = append(rows, r)
		}
		if i+1 == c.chosen {
			chosen = len(rows)
		}
	}
	return rows, chosen
}

// Height returns the rows that a form takes, with the borders but without padding.
func (c *Card) Height(f Form) int {
	rows, _ := c.rowsIn(f)
	return len(rows) + borders
}

// Page is the part of a card that fits in a height.
type Page struct {
	Above, Below int // the numbers of hidden rows

	card *Card
	rows []row
}

// Page returns the fullest form that fits in a height. If none does, the page shows the chosen
// row or, without one, begins scroll rows down.
func (c *Card) Page(height, scroll int) Page {
	room := max(height-borders, 1)
	for f := Whole; ; f++ {
		rows, chosen := c.rowsIn(f)
		switch {
		case len(rows) <= room:
			return Page{card: c, rows: c.filled(rows, min(c.Least-borders, room))}
		case f == Brief:
			if chosen > 0 {
				scroll = chosen - room
			}
			top := max(0, min(scroll, len(rows)-1))
			end := min(top+room, len(rows))
			return Page{top, len(rows) - end, c, c.filled(rows[top:end], min(c.Least-borders, room))}
		}
	}
}

// filled adds empty rows until there are n. A roomy card gets one of them above its text.
func (c *Card) filled(rows []row, n int) []row {
	const roomy = 6
	if n >= roomy && len(rows)+2 <= n && !c.Flush {
		rows = slices.Concat([]row{{}}, rows)
	}
	return slices.Concat(rows, make([]row, max(n-len(rows), 0)))
}

// Rows returns the number of rows between the borders.
func (p Page) Rows() int { return len(p.rows) }

// Height returns the number of rows with the borders.
func (p Page) Height() int { return len(p.rows) + borders }

// Click activates the entry at a cell, counted from the card's top left corner.
func (p Page) Click(x, y int) {
	if y >= 1 && y <= len(p.rows) && p.rows[y-1].click != nil {
		p.rows[y-1].click(max(x-Margin/2, 0))
	}
}
