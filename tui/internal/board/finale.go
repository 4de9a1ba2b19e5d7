package board

import (
	"slices"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/uitext"
	"github.com/lockstep-sim/lockstep/tui/internal/progress"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/textscreen"
)

// finaleLeft is where the finale's first column begins, in cells.
const finaleLeft = 16

// headRow is the value of finale.y that chooses a column's head.
const headRow = -1

// finale ends the second part. It takes the rows of its grid in turn: the learner marks the locks that
// should fail, and enter shows the results. After the last row, the learner chooses a lock, and then comes the
// closing answer.
type finale struct {
	app  *screen.App
	grid grid
	keys []screen.Key

	row    int      // the row in turn; len(grid.Rows) at the learner's choice, and one more at the closing answer
	asking bool     // the results of that row are still hidden
	warned bool     // enter has said that another press shows them
	seen   int      // the rows whose results this visit has shown; they take no more marks
	marks  [][]bool // by row and column: the learner expects the lock to fail
	chosen int      // the column of the learner's own choice, or none

	browsing bool // the arrows have chosen a result or a head, in place of the row's card
	x, y     int  // the chosen column, and the chosen row while browsing
	scroll   int  // the card's rows that are above the window
}

// openFinale pushes the finale, after the furthest row that the learner has seen. Once done, it begins anew.
func openFinale(app *screen.App) {
	results, err := app.Library.Board(catalog.FinaleID)
	if err != nil {
		app.Notice = err.Error()
		return
	}
	f := &finale{app: app, grid: grid{results, app, finaleLeft}, chosen: none}
	for range results.Rows {
		f.marks = append(f.marks, make([]bool, len(results.Columns)))
	}
	f.keys = f.declareKeys()
	f.turnTo(0)
	if !app.Progress.Lesson(catalog.FinaleID).Done {
		for i, row := range results.Rows {
			if app.Progress.Shown(catalog.FinaleID, row.Name) {
				f.restoreMarks(i)
				f.row = i
				f.turnTo(f.neighbour(1))
			}
		}
	}
	app.Push(f)
}

// restoreMarks gives a row the marks that its stored answers stand for.
func (f *finale) restoreMarks(row int) {
	answers := f.app.Progress.Lesson(catalog.FinaleID).Answers
	for x, cell := range f.grid.Rows[row].Cells {
		if answer := answers[cell.ID]; answer != "" && !cell.Stopped {
			f.marks[row][x] = cell.Contradicts(true) == (answer == progress.Wrong)
		}
	}
}

// misses returns the columns whose results contradict a row's marks. A row without marks has none.
func (f *finale) misses(row int) (columns []int) {
	for x, cell := range f.grid.Rows[row].Cells {
		if slices.Contains(f.marks[row], true) && cell.Contradicts(f.marks[row][x]) {
			columns = append(columns, x)
		}
	}
	return columns
}

func (f *finale) choosing() bool { return f.row == len(f.grid.Rows) }

func (f *finale) closing() bool { return f.row > len(f.grid.Rows) }

// shown returns the number of rows whose results are visible.
func (f *finale) shown() int {
	if f.asking {
		return f.row
	}
	return min(f.neighbour(1), len(f.grid.Rows))
}

// lastRow returns the last row that shows results or asks for them.
func (f *finale) lastRow() int { return min(max(f.row, f.shown()-1), len(f.grid.Rows)-1) }

// neighbour returns the next row with a question, forwards for 1 and backwards for -1. After the last one
// come the choice and the closing answer.
func (f *finale) neighbour(by int) int {
	row := f.row + by
	for row > 0 && row < len(f.grid.Rows) && f.grid.Rows[row].Ask.IsZero() {
		row += by
	}
	return max(0, min(row, len(f.grid.Rows)+1))
}

func (f *finale) turnTo(row int) {
	f.row, f.browsing, f.x, f.scroll = row, false, 0, 0
	f.warned = false
	f.see(min(row, len(f.grid.Rows)))
	f.asking = row == f.seen && row < len(f.grid.Rows)
	if f.closing() {
		f.app.Progress.SetDone(catalog.FinaleID)
	}
}

// see records that the results of the first n rows are known. The first marks that a row ever gets become its
// answers, by the cell's ID.
func (f *finale) see(n int) {
	store := f.app.Progress
	for ; f.seen < n; f.seen++ {
		row, marked := f.grid.Rows[f.seen], f.marks[f.seen]
		store.SetShown(catalog.FinaleID, row.Name)
		answered := store.Lesson(catalog.FinaleID).Answers[row.Cells[0].ID] != ""
		if answered || !slices.Contains(marked, true) {
			continue
		}
		for x, cell := range row.Cells {
			store.Answer(catalog.FinaleID, cell.ID, !cell.Contradicts(marked[x]))
		}
	}
}

func (f *finale) reveal() {
	f.asking, f.scroll = false, 0
	f.see(f.row + 1)
}

// next returns what enter does, and its words.
func (f *finale) next() (label i18n.Text, do func()) {
	switch {
	case f.browsing && f.y == headRow:
		return i18n.New("read its code", "看完整实现"), f.readLock
	case f.browsing:
		return textWatch, func() { f.app.OpenLesson(f.grid.Rows[f.y].Cells[f.x].ID) }
	case f.asking:
		return i18n.New("run it", "运行"), f.reveal
	case f.closing():
		return uitext.GoOn, func() {
			f.app.Pop()
			openAfter(f.app)
		}
	}
	next := f.neighbour(1)
	switch {
	case f.choosing():
		label = catalog.ClosingTitle
	case next == len(f.grid.Rows):
		label = catalog.ChoiceTitle
	case f.grid.Rows[next].Case:
		label = i18n.New("next case", "下一个场景")
	default:
		label = i18n.New("next attack", "下一种故障")
	}
	return label, func() { f.turnTo(next) }
}

// enter first shows the rest of a card that is too long for the window.
func (f *finale) enter() {
	if card := f.layout().card; card.Below > 0 {
		f.scroll += min(card.Rows(), card.Below)
		return
	}
	_, do := f.next()
	do()
}

// warnOrEnter is like enter, except where that would show the results of a row without marks. There the first
// call only says so. A click and a clicker's keys do not use it.
func (f *finale) warnOrEnter() {
	reveals := f.asking && !f.browsing && f.layout().card.Below == 0
	if reveals && !f.warned && !slices.Contains(f.marks[f.row], true) {
		f.warned = true
		f.app.Notify(uitext.AgainForAnswer)
		return
	}
	f.enter()
}

func (f *finale) readLock() {
	if err := textscreen.OpenFile(f.app, f.grid.Columns[f.x].File); err != nil {
		f.app.Notice = err.Error()
	}
}

// move scrolls a card that is too long. Otherwise it goes through the heads and the results, and from the last
// of them back to the row's card.
func (f *finale) move(by int) {
	card := f.layout().card
	if f.closing() || !f.browsing && (by > 0 || card.Above > 0) {
		f.scroll = max(0, f.scroll+min(by, card.Below))
		return
	}
	if !f.browsing {
		f.y = f.shown()
	}
	f.y = max(headRow, f.y+by)
	f.browsing, f.scroll = f.y < f.shown(), 0
}

func (f *finale) sideways(by int) {
	switch {
	case f.closing():
	case f.choosing() && !f.browsing:
		f.mark(f.grid.nearest(f.chosen + by))
	case f.browsing || f.asking:
		f.x, f.scroll = f.grid.nearest(f.x+by), 0
	default:
		f.browsing, f.y, f.scroll = true, f.shown()-1, 0
	}
}

func (f *finale) mark(column int) {
	f.x = column
	if f.choosing() {
		f.chosen, f.scroll = column, 0
		return
	}
	f.marks[f.row][column] = !f.marks[f.row][column]
}

// back returns from a chosen result to the row's card, and from there leaves the finale.
func (f *finale) back() {
	if f.browsing {
		f.move(screen.Far)
	} else {
		f.app.Pop()
	}
}

// Keys implements [screen.Screen].
func (f *finale) Keys() []screen.Key { return f.keys }

func (f *finale) declareKeys() []screen.Key {
	textMark := i18n.New("mark a lock", "标记")
	marks := append(screen.AnswerKeys(len(f.grid.Columns), textMark, f.mark),
		screen.Unhinted(screen.Action(i18n.New("mark the chosen lock", "标记选中的锁"), func() { f.mark(f.x) }, "space", "x")))
	for i := range marks {
		marks[i].Off = screen.OffIf(func() bool { return !f.asking && !f.choosing() || f.browsing }, i18n.New("no question is open", "现在没有待回答的问题"))
	}
	return slices.Concat(
		[]screen.Key{
			{Names: []string{"enter"}, Help: uitext.GoOn, Do: f.warnOrEnter},
			screen.BackKey(f.back, "esc", "q"),
			{Names: []string{"pgup"}, Help: i18n.New("the row before", "上一行"), Do: func() { f.turnTo(f.neighbour(-1)) }},
			{Names: []string{"n", "pgdown"}, Help: i18n.New("skip to the next row", "跳到下一行"), Do: func() { f.turnTo(f.neighbour(1)) }},
		},
		marks,
		screen.LineKeys(i18n.New("results and code", "看结果和代码"), f.move),
		sidewaysKeys(f.sideways),
		f.app.GlobalKeys(nil),
	)
}

// Mouse implements [screen.Screen]. A click marks a lock in the open row. Elsewhere in the grid it chooses
// a result or a head, and a second click opens it. A click on the card is like enter.
func (f *finale) Mouse(x, y, wheel int) {
	if wheel != 0 {
		f.move(wheel)
		return
	}
	lay, column := f.layout(), f.grid.columnAt(x)
	y -= frame(f.app).Y
	i := slices.IndexFunc(lay.lines, func(l gridLine) bool { return l.top == y })
	switch {
	case y >= lay.cardTop && y < lay.cardTop+lay.card.Height():
		f.enter()
	case i < 0 || lay.lines[i].row > max(f.row, f.lastRow()):
	case (f.asking || f.choosing()) && lay.lines[i].row == f.row:
		f.browsing = false
		f.mark(column)
	case f.browsing && f.y == lay.lines[i].row && f.x == column:
		f.enter()
	default:
		f.browsing, f.x, f.y, f.scroll = true, column, lay.lines[i].row, 0
	}
}
