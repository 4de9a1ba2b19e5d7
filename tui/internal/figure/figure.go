// Package figure draws a scene in the terminal: a row for each lane, with time running to the
// right. Left of the now line is history, in signs; right of it is the present, in words.
//
// Rows and columns are laid out once, so going on moves no line and no bar. The cost of a
// frame depends on the size of the figure, hardly on the length of the run.
package figure

import (
	"sort"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/layout"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// The least widths, in cells, of a figure and of a bare one.
const (
	MinWidth     = 56
	MinBareWidth = 24
)

const (
	margin       = 2  // columns before the names and after the words; a bare figure has none
	maxNameWidth = 12 // longer names are cut
)

// Options say how to lay a figure out.
type Options struct {
	Theme   *looks.Theme
	Lang    i18n.Lang
	Width   int // in cells, with the margins
	Density Density
	Spare   int // rows beyond [Height] that the figure may take, for a crowd or wider gaps
	// Bare leaves out the times, the now line, the words and the margins, and spreads the
	// steps up to Until over the whole width. It saves the row of times, and that of the ruler.
	Bare  bool
	Until int
	// Alike, if not nil, is another variant whose columns the figure shares up to their first
	// difference, provided that leaves enough room for the rest.
	Alike *Figure
}

// Figure is a run that has been laid out for one size. It is immutable.
type Figure struct {
	run     *scene.Run
	scale   layout.Scale
	options Options
	signs   *signs
	rows    rows
	names   []string // by lane
	lines   []scene.Track[position]
	left    int   // the first column of the history
	width   int   // of the history
	columns []int // by step, from the start of the history; they may exceed width
}

// New lays a run out.
func New(run *scene.Run, o Options) *Figure {
	f := &Figure{run: run, options: o, signs: signsOf(o.Theme), rows: layOutRows(run, o.Density, o.Spare, o.Bare)}
	f.left = f.margin() + f.nameLanes() + 2
	f.width = o.Width - f.left
	if o.Bare {
		f.scale = layout.ScaleUpTo(run, o.Until)
	} else {
		f.scale = layout.ScaleOf(run)
		f.width -= 2 + wordsWidth(o.Width) + margin
	}
	f.width = max(f.width, 4)
	f.lines = slicex.Map(run.Lines, positions)
	f.columns = f.layOutColumns()
	return f
}

func (f *Figure) margin() int {
	if f.options.Bare {
		return 0
	}
	return margin
}

// wordsWidth returns the columns that the words always have.
func wordsWidth(width int) int {
	switch {
	case width >= 100:
		return 36
	case width >= 76:
		return 24
	}
	return 12
}

// nameLanes sets the names, and returns the width of their column.
func (f *Figure) nameLanes() (width int) {
	names := slicex.Map(f.run.Lanes, func(l scene.Lane) string { return f.text(l.Name) })
	f.names = cells.Distinct(names, min(maxNameWidth, f.options.Width/3), f.options.Theme.Sign.Ellipsis)
	for _, name := range f.names {
		width = max(width, cells.Width(name))
	}
	return width
}

// Height returns the number of rows that the figure takes.
func (f *Figure) Height() int { return f.rows.height }

// Cursor is the state to draw.
type Cursor struct {
	Step   int  // of the scene; step 0 shows the clients' plans
	Asking bool // a question about the next step is open, so the future stays hidden
	Future bool // show the rest of the run faintly, in place of the words
}

// Draw draws the figure on a blank area, and returns the column of the now line.
func (f *Figure) Draw(a cells.Area, m Cursor) (nowColumn int) {
	step := max(0, min(m.Step, len(f.run.Steps)-1))
	p := f.newPainter(a, step, f.firstColumn(step))
	future := m.Future && !m.Asking && !f.options.Bare
	if future {
		p.drawFuture()
	}
	p.drawNames()
	p.drawLabels(p.drawSigns())
	if !f.options.Bare {
		p.drawTimes()
		p.drawPresent(!future)
	}
	return p.now
}

// firstColumn returns the first column of the history that is in view at a step. The view
// jumps by half its width.
func (f *Figure) firstColumn(step int) int {
	over := f.columns[step] - f.width + 1
	if half := f.width / 2; over > 0 && !f.options.Bare {
		return (over + half - 1) / half * half
	}
	return max(over, 0)
}

// StepAt returns the last step in or before a column of the figure as it is drawn at step now.
func (f *Figure) StepAt(column, now int) int {
	return f.lastStepIn(column - f.left + f.firstColumn(now))
}

func (f *Figure) lastStepIn(column int) int { return max(sort.SearchInts(f.columns, column+1)-1, 0) }

// text returns a text in the figure's language and character set.
func (f *Figure) text(t i18n.Text) string { return f.options.Theme.Text(t.In(f.options.Lang)) }
