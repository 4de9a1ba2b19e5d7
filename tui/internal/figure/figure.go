// Package figure draws a scene in the terminal: a row for each lane, with time running to the right.
//
// Rows, columns, signs and labels are placed for the whole picture, and each is shown from its
// step on. So going on moves nothing. The cost of a frame depends on the size of the figure,
// hardly on the length of the run.
package figure

import (
	"math"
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
	// Alike, if not nil, is another variant whose columns the figure shares up to their first
	// difference, provided that leaves enough room for the rest.
	Alike *Figure
	// Apart lists steps that get room on both sides, as for markers; see [Figure.Column].
	Apart   []int
	NoGauge bool // leave the lease out, where it would give an answer away
}

// Figure is a run that has been laid out for one size. It is not safe for concurrent use.
type Figure struct {
	run     *scene.Run
	scale   layout.Scale
	axis    *layout.Axis
	options Options
	signs   *signs
	gauges  []scene.Gauge
	rows    rows
	names   []string // by lane
	lines   []scene.Track[position]
	values  []valueRow
	left    int    // the first column of the history
	width   int    // of the history
	columns []int  // by step, from the start of the history; they may exceed width
	marked  int    // the first column of the view that was drawn last
	marks   []mark // of that view
}

// New lays a run out.
func New(run *scene.Run, o Options) *Figure {
	f := &Figure{run: run, options: o, signs: signsOf(o.Theme), scale: layout.ScaleOf(run)}
	if o.Bare {
		f.scale = layout.ScaleUpTo(run, o.Until)
	}
	if !o.NoGauge {
		f.gauges = run.Gauges
	}
	f.rows = layOutRows(run, f.gauges, o)
	f.left = f.margin() + f.nameLanes() + 2
	f.width = max(o.Width-f.left-f.margin(), 4)
	for _, line := range run.Lines {
		if !line.Own {
			f.lines = append(f.lines, f.positions(line))
		}
	}
	f.values = f.valueRows()
	f.layOutColumns()
	f.marks = f.placeMarks(0)
	return f
}

func (f *Figure) layOutColumns() {
	var alike *layout.Axis
	if other := f.options.Alike; other != nil && other.left == f.left && other.width == f.width {
		alike = other.axis
	}
	f.scale.Apart = f.options.Apart
	f.axis = f.scale.Axis(float64(f.width-1), alike)
	for step := range f.run.Steps {
		f.columns = append(f.columns, column(f.axis.Step(min(step, f.scale.Last))))
	}
}

// column rounds a position on the axis. A sum of lengths may fall just short of a half.
func column(x float64) int { return int(math.Round(min(x, math.MaxInt32) + 1e-9)) }

func (f *Figure) margin() int {
	if f.options.Bare {
		return 0
	}
	return margin
}

// nameLanes sets the names, and returns the width of their column.
func (f *Figure) nameLanes() (width int) {
	names := slicex.Map(f.run.Lanes, func(l scene.Lane) string { return f.text(l.Name) })
	f.names = cells.Distinct(names, min(maxNameWidth, f.options.Width/3), f.options.Theme.Sign.Ellipsis)
	for i, name := range f.names {
		if len(f.run.Lanes[i].TopToken) > 0 {
			width = max(width, cells.Width(f.text(scene.TopTokenName)))
		}
		if f.rows.y[i] != hidden {
			width = max(width, cells.Width(name))
		}
	}
	return width
}

// Height returns the number of rows that the figure takes.
func (f *Figure) Height() int { return f.rows.height }

// Cursor is the state to draw.
type Cursor struct {
	Step   int  // of the scene; step 0 shows the clients' plans
	Asking bool // a question about the next step is open, so the future stays hidden
	Future bool // show the rest of the run faintly
}

// Draw draws the figure on a blank area, and returns the column of the cursor's step.
func (f *Figure) Draw(a cells.Area, m Cursor) (nowColumn int) {
	step := max(0, min(m.Step, len(f.run.Steps)-1))
	p := f.newPainter(a, step, f.firstColumn(step))
	if p.first != f.marked {
		f.marked, f.marks = p.first, f.placeMarks(p.first)
	}
	future := m.Future && !m.Asking && !f.options.Bare
	if future {
		p.drawFuture(f.marks)
	}
	p.drawNames()
	p.drawStates()
	p.drawMarks(f.marks)
	p.drawCurrentRequest()
	if !f.options.Bare {
		p.drawTimes(f.marks)
	}
	if step == 0 && !future && !f.options.Bare {
		p.drawPlans()
	}
	return p.x(step)
}

// Column returns the column of a step in the figure as it is drawn at step now.
func (f *Figure) Column(step, now int) int { return f.left + f.columns[step] - f.firstColumn(now) }

// Row returns the row of a lane, or -1 if the figure leaves the lane out.
func (f *Figure) Row(lane int) int { return f.rows.y[lane] }

// Cell returns the cell at which a first sign shows best, in the figure as it is drawn at step now.
// That must not be before the sign's step. The sign may go on to the right, up to the present.
func (f *Figure) Cell(sign layout.First, now int) (x, y int) {
	x, y = f.Column(sign.Step, now), f.rows.y[sign.Lane]
	switch under, above := f.rows.under(sign.Lane), f.rows.above(sign.Lane); sign.Kind {
	case layout.KindRequest, layout.KindPath, layout.KindGhost, layout.KindLoss:
		return x, max(y, under)
	case layout.KindWatch:
		return x + watchLead, y
	case layout.KindPause:
		if above != hidden {
			return x, above
		}
	}
	return x, y
}

// firstColumn returns the first column of the history that is in view at a step. The view
// jumps by half its width, or to the end of the run.
func (f *Figure) firstColumn(step int) int {
	over := f.columns[step] - f.width + 1
	if half := f.width / 2; over > 0 && !f.options.Bare {
		return min((over+half-1)/half*half, f.columns[f.scale.Last]+layout.Tail+1-f.width)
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
