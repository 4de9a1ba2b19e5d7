package home

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
)

// Sizes, in cells.
const (
	maxWidth     = 124 // of everything together; a wider terminal has margins
	besideWidth  = 76  // from here on, the card is beside the course
	minCard      = 30
	minutesWidth = 44 // from here on, a lesson's row has its minutes
	cardRows     = 16 // enough for a question and most figures
	itemWidth    = 38 // with its note
	besideTitle  = 13 // the sign, the number and the minutes of a lesson
)

// layout places the parts of the screen. A part that is not shown is empty.
type layout struct {
	header, heading, card cells.Rect
	more                  cells.Rect   // the heading of the menu items, which then have their notes
	lessons               []cells.Rect // and the board after them
	acts                  []cells.Rect // by the lesson that follows the title
	menu                  []cells.Rect
}

func containing(x, y int) func(cells.Rect) bool {
	return func(r cells.Rect) bool { return r.Contains(x, y) }
}

func (s *Screen) layout() layout {
	width, height := min(s.app.Width, maxWidth), s.app.Height-1
	if width >= besideWidth && height >= s.courseRows()+12 {
		return s.roomy(cells.NewRect((s.app.Width-width)/2+1, 0, width-2, height))
	}
	return s.tight(cells.NewRect(0, 0, width, height))
}

// courseRows returns the height of the course with the titles of its acts.
func (s *Screen) courseRows() int {
	return s.firstItem() + slicex.Count(s.lessons, func(l catalog.Lesson) bool { return l.Act != "" })
}

// roomy puts the card beside the course, and the menu items in columns below both.
func (s *Screen) roomy(all cells.Rect) (lay layout) {
	n, columns := s.courseRows(), all.W/itemWidth
	columns = max(columns, 2)
	wide := slices.IndexFunc(s.menu, func(d menuItem) bool { return !d.wide }) // they come first
	menuRows := (len(s.menu) - wide + columns - 1) / columns
	around := 3 + 2 + wide + menuRows + 1 // the rows above and below the course
	body := min(all.H-around, max(1+n+s.gaps(), cardRows))
	top := (all.H - around - body) / 3
	lay.header = cells.NewRect(all.X, top, all.W, 2)
	s.placeBeside(&lay, cells.NewRect(all.X, top+3, all.W, body))
	lay.more = cells.NewRect(all.X, top+3+body+1, all.W, 1)
	for i := range wide {
		lay.menu = append(lay.menu, cells.NewRect(all.X, lay.more.Y+1+i, all.W, 1))
	}
	for i := range s.menu[wide:] {
		x := all.X + i/menuRows*(all.W/columns)
		lay.menu = append(lay.menu, cells.NewRect(x, lay.more.Y+1+wide+i%menuRows, min(itemWidth, all.W/columns), 1))
	}
	return lay
}

// tight runs the menu items together at the bottom. The card gets what the course leaves.
func (s *Screen) tight(all cells.Rect) (lay layout) {
	lay.header = cells.NewRect(0, 0, all.W, 1)
	if all.H >= 16 {
		lay.header.H = 2
	}
	lay.menu = s.flowMenu(all.W)
	menuRows := lay.menu[len(lay.menu)-1].Y + 1
	body, n := cells.NewRect(0, lay.header.H, all.W, all.H-lay.header.H-menuRows), s.firstItem()
	if body.H >= n+10 || all.W >= besideWidth && body.H >= s.courseRows()+3 { // rows to spare for a blank one above and below
		body.Y, body.H = body.Y+1, min(body.H-2, n+1+cardRows)
	} else if all.W >= besideWidth && body.H == s.courseRows()+2 {
		body.Y, body.H = body.Y+1, body.H-1
	}
	switch rest := body.H - 1 - n; {
	case all.W >= besideWidth:
		s.placeBeside(&lay, body)
	case rest >= 4:
		s.placeCourse(&lay, cells.NewRect(0, body.Y, all.W, 1+n))
		lay.card = cells.NewRect(0, body.Y+1+n, all.W, rest)
	default:
		s.placeCourse(&lay, cells.NewRect(0, body.Y, all.W, body.H-1))
	}
	for i := range lay.menu {
		lay.menu[i].Y += body.Y + body.H
	}
	return lay
}

func (s *Screen) placeBeside(lay *layout, body cells.Rect) {
	widest := 0
	for _, l := range s.lessons {
		widest = max(widest, cells.Width(l.Title))
	}
	width := max(minutesWidth, widest+besideTitle+1)
	if body.W >= 100 {
		width += 4
	}
	width = min(width, body.W-minCard-2)
	s.placeCourse(lay, cells.NewRect(body.X, body.Y, width, body.H))
	lay.card = cells.NewRect(body.X+width+1, body.Y, body.W-width-1, body.H)
}

// gaps returns the number of blank rows that set off the acts and the board, if there is room.
func (s *Screen) gaps() int { return s.courseRows() - len(s.lessons) }

// placeCourse puts the heading at the top of r and the course below it. Without enough rows it
// leaves out the gaps, then the acts, and then scrolls to keep the choice near the middle.
func (s *Screen) placeCourse(lay *layout, r cells.Rect) {
	n, room := s.firstItem(), r.H-1
	lay.heading = cells.NewRect(r.X, r.Y, r.W, 1)
	lay.lessons, lay.acts = make([]cells.Rect, n), make([]cells.Rect, n)
	rows, y := min(room, n), r.Y
	top := max(0, min(s.chosen-rows/2, n-rows))
	next := func() cells.Rect {
		y++
		return cells.NewRect(r.X, y, r.W, 1)
	}
	for i := top; i < top+rows; i++ {
		isBoard := i == len(s.lessons)
		beginsAct := !isBoard && s.lessons[i].Act != ""
		if (isBoard || beginsAct) && room >= s.courseRows()+s.gaps() {
			y++
		}
		if beginsAct && room >= s.courseRows() {
			lay.acts[i] = next()
		}
		lay.lessons[i] = next()
	}
}

// flowMenu places the menu items like words, from row 0 on.
func (s *Screen) flowMenu(width int) (menu []cells.Rect) {
	x, y := 0, 0
	for i := range s.menu {
		w := cells.Width(s.itemName(i)) + 4
		if d := &s.menu[i]; d.wide && w+2+cells.Width(d.note.In(s.app.Lang)) <= width {
			w += 2 + cells.Width(d.note.In(s.app.Lang))
		}
		if x > 0 && x+w > width {
			x, y = 0, y+1
		}
		menu = append(menu, cells.NewRect(x, y, w, 1))
		x += w
	}
	return menu
}

func (s *Screen) itemName(i int) string {
	if d := &s.menu[i]; s.app.Width < 90 && !d.short.IsZero() {
		return d.short.In(s.app.Lang)
	}
	return s.menu[i].name.In(s.app.Lang)
}
