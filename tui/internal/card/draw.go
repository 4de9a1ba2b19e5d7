package card

import (
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// Draw draws the page at the top of an area.
func (p Page) Draw(a cells.Area) {
	c, bottom := p.card, p.Height()-1
	a = a.Sub(0, 0, c.width, p.Height())
	a.Clear()
	corners := [4]string{"╭", "╮", "╰", "╯"}
	if c.theme.ASCII {
		corners = [4]string{".", ".", "'", "'"}
	}
	look := c.look
	if look == looks.Title {
		look = looks.Dim
	}
	for i, y := range []int{0, bottom} {
		a.Fill(0, y, c.width, c.theme.Sign.Rule, look)
		a.Put(0, y, corners[2*i], look)
		a.Put(c.width-1, y, corners[2*i+1], look)
	}
	for y, r := range p.rows {
		if !c.Sideless {
			a.Put(0, y+1, c.theme.Sign.Column, look)
			a.Put(c.width-1, y+1, c.theme.Sign.Column, look)
		}
		a.Sub(Margin/2, y+1, c.Width(), 1).PutLine(0, 0, r.line)
	}
	if p.Above > 0 {
		a.Put(c.width-1, 1, c.theme.Sign.Up, looks.Title)
	}
	if p.Below > 0 {
		a.Put(c.width-1, bottom-1, c.theme.Sign.More, looks.Title)
	}
	c.drawBorder(a.Row(0), cells.Line{{Text: c.title, Look: c.look | cells.Bold}}, cells.Line{c.remark})
	c.drawBorder(a.Row(bottom), c.Foot, c.enter())
}

// enter returns the longest form of Enter that leaves room for the foot, or else the shortest.
func (c *Card) enter() cells.Line {
	if len(c.Enter) == 0 {
		return nil
	}
	key := Key(c.theme, "enter", looks.Plain)
	room := c.width - 7 - cells.Width(key.Text)
	text := c.theme.Fit(c.Enter[len(c.Enter)-1], room)
	for _, form := range c.Enter {
		if cells.Width(form)+c.Foot.Width()+3 <= room {
			text = form
			break
		}
	}
	return cells.Line{key, {Text: " " + text, Look: looks.Title}}
}

// drawBorder writes two texts into a border. The left one is dropped if both do not fit.
func (c *Card) drawBorder(a cells.Area, left, right cells.Line) {
	put := func(x int, l cells.Line) { a.Put(a.PutLine(a.Put(x, 0, " ", looks.Plain), 0, l), 0, " ", looks.Plain) }
	end := c.width - 2
	if right.Width() > 0 {
		end -= right.Width() + 2
		put(end, right)
	}
	if w := left.Width(); w > 0 && w+4 <= end {
		put(2, left)
	}
}
