package figure

import (
	"math"
	"slices"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/scene"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// Growing describes a run that a player extends move by move. Its figure names only some times.
type Growing struct {
	Now   float64   // the present in ms, which may be later than the last step
	Ticks []float64 // the times to name, in ms and in order
	Inset int       // columns at the right that the axis leaves free; labels may use them
}

// drawTicks names the start and the ticks that have room above their instants. Without a tick, it says which way time runs.
func (p *painter) drawTicks(ticks []float64) {
	p.area.Fill(p.left, p.rows.ruler, p.now-p.left, p.glyphs.thin, looks.Ghost)
	zeroEnd := p.area.Put(p.left, timesRow, "0", looks.Dim)
	if len(ticks) == 0 {
		p.area.Put(zeroEnd+2, timesRow, p.text(textTimeRuns), looks.Dim)
	}
	limit, later := p.edge, "" // the column before which a tick must end, and the tick after it
	for _, ms := range slices.Backward(ticks) {
		x, text := p.xOfTime(ms), tickText(ms)
		start := min(x, limit-cells.Width(text))
		if text == later || start <= zeroEnd || start+cells.Width(text) <= x {
			continue
		}
		p.area.Put(start, timesRow, text, looks.Dim)
		p.area.Put(x, p.rows.ruler, p.glyphs.tick, looks.Ghost)
		limit, later = start-1, text
	}
}

// tickText leaves out the fraction of a long time, which only counts the steps before it.
func tickText(ms float64) string {
	const second, long = 1000, 5000
	if ms >= long {
		return i18n.Duration(scene.Duration(math.Floor(ms/second) * second))
	}
	return scene.Rounded(ms)
}

// RowOf returns the row of the lane with a name, and whether the figure shows such a lane.
func (f *Figure) RowOf(name i18n.Text) (int, bool) {
	for i, lane := range f.run.Lanes {
		if lane.Name == name && f.rows.y[i] != hidden {
			return f.rows.y[i], true
		}
	}
	return 0, false
}
