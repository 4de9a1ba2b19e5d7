package board

import (
	"slices"
	"strconv"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/card"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// Heights, in rows.
const (
	finaleCardHeight = 7 // at least, if there is room
	leastGrid        = 3 // the title, the heads and one row
)

var textYourChoice = i18n.New("your choice", "你的选择")

// gridLine is a line of the finale's grid.
type gridLine struct {
	line cells.Line
	row  int // of the grid, or headRow
	top  int // from the top of the frame
}

type finaleLayout struct {
	lines   []gridLine
	card    card.Page
	cardTop int
}

// layout gives the card the rows that it needs, and the grid the rest.
func (f *finale) layout() (lay finaleLayout) {
	height, c := min(frame(f.app).H, maxHeight), f.card()
	if f.closing() {
		return finaleLayout{card: f.page(c, height)}
	}
	lay.lines = f.gridLines(max(height-c.Height(card.Dense), leastGrid))
	lay.cardTop = lay.lines[len(lay.lines)-1].top + 1
	if height-lay.cardTop > max(c.Height(card.Whole), finaleCardHeight) {
		lay.cardTop++
	}
	c.Least, c.Flush = finaleCardHeight, true
	lay.card = f.page(c, height-lay.cardTop)
	return lay
}

// page returns the part of a card that fits. While more follows, enter reads on.
func (f *finale) page(c *card.Card, height int) card.Page {
	page := c.Page(height, f.scroll)
	if page.Below > 0 {
		c.Enter = []string{f.app.Text(i18n.New("read on", "看下文"))}
	}
	return page
}

// gridLines returns the heads and those rows that fit below the title, the chosen one among them.
func (f *finale) gridLines(height int) (lines []gridLine) {
	top := 1
	add := func(row int, line cells.Line) {
		lines = append(lines, gridLine{line, row, top})
		top++
	}
	heads := f.grid.heads(f.chosenIn(headRow))
	if height == leastGrid || f.grid.columnWidth() < namedColumn {
		heads = heads[1:]
	}
	for _, head := range heads {
		add(headRow, head)
	}
	all, room, chosen := len(f.grid.Rows), height-top, max(f.row, f.lastRow())
	if f.choosing() {
		all++
	}
	if f.browsing {
		chosen = f.y
	}
	firstCase := slices.IndexFunc(f.grid.Rows, func(r catalog.BoardRow) bool { return r.Case })
	first := max(0, chosen+1-room)
	for y := first; y < min(all, first+room); y++ {
		if y == firstCase && room > all {
			top++
		}
		add(y, f.rowLine(y))
	}
	return lines
}

// chosenIn returns the chosen column if the arrows are in a row, or else none.
func (f *finale) chosenIn(row int) int {
	if f.browsing && f.y == row || !f.browsing && f.asking && f.row == row {
		return f.x
	}
	return none
}

func (f *finale) rowLine(y int) cells.Line {
	if y == len(f.grid.Rows) {
		return f.choiceLine()
	}
	if y > f.lastRow() {
		return cells.Line{cells.Blank(2), {Text: f.app.Text(f.grid.Rows[y].Label), Look: looks.Dim}}
	}
	line := f.grid.results(y, f.chosenIn(y), f.misses(y)...)
	if y == f.row && f.asking {
		line = f.grid.line(f.grid.Rows[y].Label, f.chosenIn(y), f.guesses())
	}
	if y == f.row {
		line[0], line[1].Look = cells.Span{Text: card.Pad(f.app.Theme.Sign.Selected, 2), Look: looks.Accent}, looks.Title
	}
	return line
}

// choiceLine returns the row below the grid, with the digit that chooses each lock.
func (f *finale) choiceLine() cells.Line {
	var digits []cells.Span
	for x := range f.grid.Columns {
		digits = append(digits, cells.Span{Text: strconv.Itoa(x + 1), Look: looks.Yours | looks.ServerBand})
	}
	line := f.grid.line(textYourChoice, f.chosen, digits)
	line[0] = cells.Span{Text: card.Pad(f.app.Theme.Sign.Selected, 2), Look: looks.Accent}
	return line
}

// guesses returns the open row's marks. An unmarked column shows the digit that marks it.
func (f *finale) guesses() (marks []cells.Span) {
	for x, marked := range f.marks[f.row] {
		mark := cells.Span{Text: strconv.Itoa(x + 1), Look: looks.Yours | looks.ServerBand}
		if marked {
			mark.Text = f.app.Theme.Sign.No + "?"
		}
		marks = append(marks, mark)
	}
	return marks
}

// card returns the text below the grid, with what enter does.
func (f *finale) card() (c *card.Card) {
	app := f.app
	titled := func(title i18n.Text, look cells.Look) *card.Card {
		return card.New(app.Theme, width(app)-2, look, app.Text(title))
	}
	switch {
	case f.closing():
		c = titled(catalog.ClosingTitle, looks.Good)
		c.Add(app.Theme.Markdown(app.Text(catalog.ClosingAnswer), c.Width())...)
	case f.browsing && f.y == headRow:
		column := f.grid.Columns[f.x]
		c = titled(column.Title, looks.Store)
		lock := slicex.Find(app.Library.Approaches(), func(a catalog.Approach) bool { return a.File == column.File })
		c.Say(app.Text(i18n.Sprintf("The lock is %s.\n%s", "实现思路：%s。\n%s", lock.Idea, column.File)), looks.Plain)
	case f.browsing:
		c = f.grid.cellCard(f.y, f.x)
	case f.choosing() && f.chosen == none:
		c = titled(catalog.ChoiceTitle, looks.Yours)
		c.Say(app.Text(catalog.ChoiceAsk), looks.Plain)
		c.Foot = cells.Line{{Text: app.Text(i18n.New("press its number", "按数字键选择")), Look: looks.Yours}}
	case f.choosing():
		c = titled(i18n.Sprintf("%s: %s", "%s：%s", catalog.ChoiceTitle, f.grid.Columns[f.chosen].Title), looks.Yours)
		c.Say(app.Text(f.grid.Columns[f.chosen].Review), looks.Plain)
	case f.asking:
		c = titled(f.grid.Rows[f.row].Title, looks.Yours)
		c.Say(app.Text(f.grid.Rows[f.row].Ask), looks.Plain)
		c.Foot = cells.Line{{Text: app.Text(i18n.New("mark them by their numbers", "按数字键标记")), Look: looks.Yours}}
		if f.grid.columnWidth() < namedColumn {
			c.Foot[0].Text = strconv.Itoa(f.x+1) + " " + app.Text(f.grid.Columns[f.x].Title)
		}
	default:
		c = titled(f.grid.Rows[f.row].Title, looks.Title)
		f.sayVerdict(c)
		c.Say(app.Text(f.grid.Rows[f.row].Answer), looks.Plain)
	}
	label, _ := f.next()
	c.Enter = []string{app.Text(label)}
	return c
}

// sayVerdict compares the learner's marks with the results. It says nothing if they have marked no lock.
func (f *finale) sayVerdict(c *card.Card) {
	if !slices.Contains(f.marks[f.row], true) {
		return
	}
	var wrong []i18n.Text
	for _, x := range f.misses(f.row) {
		wrong = append(wrong, f.grid.Columns[x].Title)
	}
	if len(wrong) == 0 {
		c.Say(f.app.Text(f.grid.AllRight(f.grid.Rows[f.row])), looks.Good)
		return
	}
	c.Say(missSign+" "+f.app.Text(catalog.WrongAbout)+f.app.Text(i18n.Join(i18n.New(", ", "、"), wrong...)), looks.Yours)
}

// Draw implements [screen.Screen].
func (f *finale) Draw(area cells.Area) {
	lay := f.layout()
	area = frame(f.app).Of(area)
	if !f.closing() {
		area.Put(1, 0, f.app.Text(catalog.FinaleHeading), looks.Title)
	}
	for _, l := range lay.lines {
		area.PutLine(0, l.top, l.line)
	}
	lay.card.Draw(area.Sub(1, lay.cardTop, area.Width()-1, area.Height()-lay.cardTop))
}
