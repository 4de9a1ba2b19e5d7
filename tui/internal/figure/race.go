package figure

import (
	"math"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/layout"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// Race draws the rows of a race, named by label, in at most so many rows. It returns nil if they do not fit.
func Race(r *scene.Race, label func(variant string) string, o Options, rows int) (draw func(cells.Area), height int) {
	const tight, airy = 3, 4 // rows of a handover
	each := min((rows-1)/len(r.Rows), airy)
	left := slicex.Max(r.Rows, func(h scene.Handover) int { return cells.Width(label(h.Variant)) + 2 })
	if each < tight || o.Width-left < MinBareWidth {
		return nil, 0
	}
	d := race{r, o, glyphsOf(o.Theme), o.Width - left}
	return func(a cells.Area) {
		d.drawTicks(a.Sub(left, 0, d.width, 1))
		for i, h := range r.Rows {
			y := 1 + i*each + each - tight
			a.Put(0, y, label(h.Variant), looks.Title)
			d.drawHandover(a.Sub(left, y, d.width, tight), h)
		}
	}, 1 + each*len(r.Rows)
}

type race struct {
	*scene.Race
	Options
	glyphs *glyphs
	width  int // of the axis
}

// column leaves room for the name of a client at each end.
func (r race) column(at float64) int { return 1 + int(at/r.Race.Until*float64(r.width-4)) }

func (r race) drawTicks(a cells.Area) {
	for i, at := range r.Ticks() {
		text, look := scene.Rounded(at), looks.Dim
		if i == 0 {
			look = looks.Title
		}
		if x := min(r.column(at), r.width-cells.Width(text)); isBlank(a, x-1, 0, cells.Width(text)+2) {
			a.Put(x, 0, text, look)
		}
	}
}

func (r race) drawHandover(a cells.Area, h scene.Handover) {
	crash := r.column(r.Crash)
	granted := max(r.column(h.Granted), crash) + 1
	a.Fill(0, 0, crash, glyphOf(layout.Cells[layout.StyleHolds], r.Theme), looks.Belief)
	a.Put(0, 0, h.Holder.In(r.Lang), looks.Title)
	a.Fill(crash, 0, granted-crash, r.glyphs.line[armLeft|armRight], looks.Store)
	a.Put(crash, 0, glyphOf(layout.Cells[layout.StyleCrash], r.Theme), looks.Bad|cells.Bold)
	x, wait := a.Put(granted, 0, h.Next.In(r.Lang), looks.Title), " "+h.Wait.In(r.Lang)+" "
	if cells.Width(wait)+2 < granted-crash {
		x = (crash + granted + 1 - cells.Width(wait)) / 2
	}
	a.Put(x, 0, wait, looks.Store|cells.Bold)

	y := 1
	for _, l := range h.Leases {
		from, to := r.column(l.From), r.column(l.To)
		for x := from; x <= to; x++ {
			level := 1 - (1-l.Left)*float64(x-from)/float64(to-from+1)
			a.Put(x, 1, r.glyphs.levels[int(math.Ceil(level*float64(len(r.glyphs.levels))))-1], looks.Store)
		}
		y = 2
	}
	cause := r.Theme.Fit(r.Theme.Text(h.Cause.In(r.Lang)), r.width)
	a.Put(max(min(granted-1, r.width-cells.Width(cause)), 0), y, cause, looks.Dim)
}
