package figure

import (
	"slices"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/layout"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/scene"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// timesRow is the row of the times. The ruler, if any, follows.
const timesRow = 0

var textTimeRuns = i18n.New("time runs to the right", "时间从左到右")

// placeTimes names the instants that matter most, as far as they have room.
func (p *placer) placeTimes() {
	var named []mark
	place := func(x int, ms float64, since int) {
		m := mark{x: x, y: timesRow, text: "0", since: since}
		if ms > 0 {
			m.text = scene.Rounded(ms)
			m.rounded = m.text != i18n.Duration(scene.Duration(ms))
		}
		clashes := func(o mark) bool { return o.text == m.text || p.touch(m, o) }
		if since <= p.step && x >= p.left && x < p.edge && !slices.ContainsFunc(named, clashes) {
			named = append(named, m)
		}
	}
	for _, t := range layout.Instants(p.run) {
		x := p.x(t.Step)
		if t.At != p.run.Steps[t.Step].At {
			x = p.xOfTime(t.At)
		}
		place(x, t.At, t.Step)
	}
	p.marks = append(p.marks, named...)
}

// start returns the column in which a time begins: that of its instant, unless it would leave the view.
func (p *painter) start(time mark) int { return min(time.x, p.edge-cells.Width(time.text)) }

// touch reports whether two times are less than two cells apart.
func (p *painter) touch(a, b mark) bool {
	return p.start(a) < p.start(b)+cells.Width(b.text)+2 && p.start(b) < p.start(a)+cells.Width(a.text)+2
}

// drawTimes names the present exactly, and the earlier instants that it leaves room for.
func (p *painter) drawTimes(marks []mark) {
	x, at := p.present()
	present := mark{x: x, text: i18n.Duration(scene.Duration(at))}
	end := p.area.Put(p.start(present), timesRow, present.text, looks.Title)
	if p.step == 0 {
		p.area.Put(end+2, timesRow, p.text(textTimeRuns), looks.Dim)
	}
	p.area.Fill(p.left, p.rows.ruler, p.now-p.left, p.glyphs.thin, looks.Ghost)
	for _, m := range marks {
		// A rounded time so near to the present could seem to be on its wrong side, as in "15.2 s  15.156 s".
		isPresent := m.text == present.text || m.rounded && m.text == scene.Rounded(at)
		if m.y == timesRow && m.since <= p.step && !isPresent && !p.touch(m, present) {
			p.area.Put(p.start(m), timesRow, m.text, looks.Dim)
			p.area.Put(m.x, p.rows.ruler, p.glyphs.tick, looks.Ghost)
		}
	}
	p.area.Put(present.x, p.rows.ruler, p.glyphs.tick, looks.Title)
	for _, v := range p.run.Violations {
		if x := p.x(v.Step); v.Step <= p.step && x >= p.left {
			p.area.Put(x, p.rows.ruler, p.glyphs.broken, looks.Bad)
		}
	}
	for _, c := range p.compressed {
		if c.At <= at {
			p.markCompressed(c, min(p.xOfTime(c.To), present.x))
		}
	}
}

// markCompressed marks a compressed stretch in a gap between the times, left of the column end.
func (p *painter) markCompressed(c layout.Compressed, end int) {
	from, best := max(p.xOfTime(c.From)+1, p.left), p.xOfTime(c.At)
	columns := span(from, end-1)
	slices.SortStableFunc(columns, func(a, b int) int { return max(a-best, best-a) - max(b-best, best-b) })
	for _, x := range columns {
		if isBlank(p.area, x-1, timesRow, 3) {
			p.area.Put(x, timesRow, p.glyphs.compressed, looks.Dim)
			return
		}
	}
}

// MarkPresent separates the steps to come from the others by a line, on a drawn figure. It is for
// terminals on which they cannot be faint.
func (f *Figure) MarkPresent(a cells.Area, step int) {
	p := f.newPainter(a, step, f.firstColumn(step))
	if step >= f.scale.Last || p.now >= p.edge {
		return
	}
	for y := f.rows.first; y < f.rows.height; y++ {
		if isBlank(a, p.now, y, 2) { // a single blank may lie within a label
			a.Put(p.now, y, f.options.Theme.Sign.Paused, looks.Title)
		}
	}
	sign := f.options.Theme.Sign
	now := sign.Less + " " + f.text(i18n.New("now", "此刻"))
	later := f.text(i18n.New("still to come", "尚未发生")) + " " + sign.Greater
	x := p.x(step) + cells.Width(i18n.Duration(scene.Duration(f.run.Steps[step].At))) + 1
	for _, text := range []string{now + "   " + later, now} {
		if width := cells.Width(text); x+width <= a.Width() && isBlank(a, x, timesRow, width) {
			a.Put(x, timesRow, text, looks.Title)
			return
		}
	}
}
