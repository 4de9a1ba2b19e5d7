// Package figure draws the signs of a [layout.Figure] in the terminal: a row for each lane, with time running to the right.
//
// Rows, columns, signs and labels are placed for the whole picture, and each is shown from its
// step on. So going on moves nothing, and only labels and routine arrows fade. The cost of a frame depends on the size of the figure,
// hardly on the length of the run.
package figure

import (
	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/layout"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/scene"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// The least widths, in cells, of a figure and of a bare one.
const (
	MinWidth     = 56
	MinBareWidth = 24
)

const (
	margin       = 2  // columns on each side; a bare figure has none
	maxNameWidth = 12 // longer names are cut
)

// Options say how to lay a figure out.
type Options struct {
	Theme   *looks.Theme
	Lang    i18n.Lang
	Width   int // in cells, with the margins
	Density Density
	Spare   int // rows beyond [Height] that the figure may take, for a crowd, a taller gauge or wider gaps
	// Bare leaves out the times, the plans and the margins, and spreads the
	// steps up to Until over the whole width. It saves the row of times, and that of the ruler.
	Bare  bool
	Until int
	// Entire fits all steps into the width. Otherwise those after the story's end run over the edge.
	Entire bool
	// Alike, if not nil, is another variant whose columns the figure shares up to their first
	// difference, provided that leaves enough room for the rest.
	Alike *Figure
	// Family lists runs that replace each other on the screen, this one among them. Their lanes stay in place.
	Family []*layout.Figure
	// Growing is nil unless the run is a game that goes on.
	Growing *Growing
}

// screen returns the class of the terminal, which decides the budget of labels.
func (o Options) screen() layout.Screen {
	const leastLarge = 120 // cells
	if o.Width < leastLarge {
		return layout.Small
	}
	return layout.Large
}

// Figure is a run that has been laid out for one size. It is not safe for concurrent use.
type Figure struct {
	layout  *layout.Figure
	run     *scene.Run // only for its lanes and times
	scale   layout.Scale
	axis    *layout.Axis
	options Options
	glyphs  *glyphs
	signs   []*sign // the most important first
	rows    rows
	names   []string // by lane
	lines   []scene.Track[position]

	hasSeveralLocks bool                // so a line is named wherever a client has it
	left            int                 // the first column of the history
	width           int                 // of the history
	columns         *columns            // they may exceed width
	compressed      []layout.Compressed // on the axis
	marked          int                 // the first column of the view that was drawn last
	marks           []mark              // of that view
}

// New lays a run out.
func New(l *layout.Figure, o Options) *Figure {
	f := newFigure(l, o)
	var alike *layout.Axis
	if other := o.Alike; other != nil && other.left == f.left && other.width == f.width {
		alike = other.axis
	}
	width := float64(f.width - 1)
	if o.Growing != nil {
		width -= float64(o.Growing.Inset)
	}
	axis := f.scale.Axis(width, alike)
	if over := f.overhang(axis); over > 0 {
		axis = f.scale.Axis(width-over, alike)
	}
	f.place(axis)
	return f
}

// Pair lays two runs out to stand side by side or one above the other, and reports whether they share a scale; see [layout.Pair].
func Pair(layouts [2]*layout.Figure, options [2]Options) (pair [2]*Figure, shared bool) {
	a, b := newFigure(layouts[0], options[0]), newFigure(layouts[1], options[1])
	a.left, a.width = max(a.left, b.left), min(a.width, b.width)
	b.left, b.width = a.left, a.width
	alignClients(a, b)
	alignClients(b, a)
	scales, width := [2]layout.Scale{a.scale, b.scale}, float64(a.width-1)
	axes, shared := layout.Pair(scales, width)
	if over := max(a.overhang(axes[0]), b.overhang(axes[1])); over > 0 {
		axes, shared = layout.Pair(scales, width-over)
	}
	a.place(axes[0])
	b.place(axes[1])
	return [2]*Figure{a, b}, shared
}

// newFigure returns a figure with its rows and its scale.
func newFigure(l *layout.Figure, o Options) *Figure {
	f := &Figure{layout: l, run: l.Scene, options: o, glyphs: glyphsOf(o.Theme), signs: signsOf(l, o)}
	f.scale = layout.ScaleOf(f.run)
	if o.Bare {
		f.scale = layout.ScaleUpTo(f.run, o.Until)
	} else if o.Entire {
		f.scale.StoryEnd = f.scale.Last
	}
	f.rows = rowsOf(l, f.signs, o)
	f.left = f.margin() + f.nameLanes() + 2
	f.width = max(o.Width-f.left-f.margin(), 4)
	f.followLines()
	return f
}

// place gives the steps their columns on an axis, and the signs their cells.
func (f *Figure) place(axis *layout.Axis) {
	f.axis, f.columns = axis, newColumns(axis, f.scale, f.width)
	f.compressed = axis.Compressed()
	f.allocateCells()
	f.marks = f.placeMarks(0)
}

func (f *Figure) margin() int {
	if f.options.Bare {
		return 0
	}
	return margin
}

// nameLanes sets the names, and returns the width of their column.
func (f *Figure) nameLanes() (width int) {
	names := slicex.Map(f.run.Lanes, func(l scene.Lane) string { return f.text(l.Name) })
	actors, most := len(names)-len(f.run.Rows), min(maxNameWidth, f.options.Width/3)
	f.names = cells.Distinct(names[:actors:actors], most, f.options.Theme.Sign.Ellipsis)
	for _, name := range names[actors:] { // rows may share a name
		f.names = append(f.names, f.options.Theme.Fit(name, most))
	}
	for i, name := range f.names {
		if f.rows.y[i] != hidden {
			width = max(width, cells.Width(name))
		}
	}
	return max(width, min(f.familyNameWidth(), most))
}

// Height returns the number of rows that the figure takes.
func (f *Figure) Height() int { return f.rows.height }

// Cursor is the state to draw.
type Cursor struct {
	Step   int  // of the scene; step 0 shows the clients' plans
	Asking bool // a question about the next step is open, so the future stays hidden
	Future bool // show the rest of the run faintly
	// Moving means that the present is on its way to a later step, Ahead columns after Step; see [Figure.Between].
	Moving bool
	Ahead  int
}

// Draw draws the figure on a blank area.
func (f *Figure) Draw(a cells.Area, m Cursor) { f.paint(a, m) }

func (f *Figure) paint(a cells.Area, m Cursor) *painter {
	step := max(0, min(m.Step, f.scale.Last))
	p := f.newPainter(a, step, f.firstColumn(step))
	if p.first != f.marked {
		f.marked, f.marks = p.first, f.placeMarks(p.first)
	}
	if m.Moving {
		p.moveAhead(m.Ahead)
	}
	future := m.Future && !m.Asking && !f.options.Bare
	if future {
		p.drawFuture(f.marks)
	}
	p.drawNames()
	p.drawStates()
	p.drawMarks(f.marks)
	if !f.options.Bare || step < f.scale.Last {
		p.drawPassing()
	}
	if growing := f.options.Growing; growing != nil {
		p.drawTicks(growing.Ticks)
		return p
	}
	if !f.options.Bare {
		p.drawTimes(f.marks)
	}
	if step == 0 && !future && !m.Moving && !f.options.Bare {
		p.drawPlans()
	}
	return p
}

// firstColumn returns the first column of the history that is in view at a step. The view
// jumps by half its width, or to the end of the run.
func (f *Figure) firstColumn(step int) int {
	over := f.columns.of(step) - f.width + 1
	if half := f.width / 2; over > 0 && !f.options.Bare {
		return min((over+half-1)/half*half, f.columns.of(f.scale.Last)+layout.Tail+1-f.width)
	}
	return max(over, 0)
}

// StepAt returns the last step in or before a column of the figure as it is drawn at step now.
func (f *Figure) StepAt(column, now int) int {
	return f.columns.lastStepIn(column - f.left + f.firstColumn(now))
}

// text returns a text in the figure's language and character set.
func (f *Figure) text(t i18n.Text) string { return f.options.Theme.Text(t.In(f.options.Lang)) }
