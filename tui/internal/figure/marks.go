package figure

import (
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
)

// mark is a sign or a label that has its place in the whole picture.
type mark struct {
	x, y   int
	text   string
	look   cells.Look
	use    use
	since  int  // the step from which it shows
	trails bool // it also waits until the present has passed it
}

// placer finds the places of the marks, on a picture of all that a view will ever show.
type placer struct {
	*painter
	marks  []mark
	levels []int // the cells of the level parts of paths, as indexes into uses
	since  int   // of the marks that are being placed
}

// placeMarks returns the marks of the view that begins with a column of the history.
func (f *Figure) placeMarks(first int) []mark {
	area := f.options.Theme.Canvas(f.left+f.width, f.rows.height).Area()
	p := &placer{painter: f.newPainter(area, f.scale.Last, first)}
	p.drawStates()
	p.placeValues()
	paths := p.placePaths()
	incidents := p.visibleIncidents()
	p.placeIncidents(incidents)
	ghosts, watches := p.placeGhosts(), p.placeWatches()
	p.keepApartFree()
	p.placeLabels(incidents, append(paths, ghosts...), watches)
	if !f.options.Bare {
		p.placeTimes()
	}
	return p.marks
}

// keepApartFree keeps labels away from the cells in which a lane may get a marker.
func (p *placer) keepApartFree() {
	for _, step := range p.options.Apart {
		for _, y := range p.rows.y {
			for x := p.x(step) - 1; x <= p.x(step)+1; x++ {
				if p.use(x, y) < sign {
					p.uses[y*p.edge+x] = sign
				}
			}
		}
	}
}

// inView reports whether a step lies on the scale and in the view.
func (p *placer) inView(step int) bool {
	return step <= p.step && p.x(step) >= p.left && p.x(step) < p.edge
}

func (p *placer) mark(x, y int, text string, look cells.Look, u use) {
	p.put(x, y, text, look, u)
	p.marks = append(p.marks, mark{x, y, text, look, u, p.since, false})
}

// trail places a mark that is a part of something that grows with time.
func (p *placer) trail(x, y int, text string, look cells.Look, u use) {
	p.mark(x, y, text, look, u)
	p.marks[len(p.marks)-1].trails = true
}

// drawMarks draws the marks that show at the painter's step.
func (p *painter) drawMarks(marks []mark) {
	for _, m := range marks {
		if m.since <= p.step && (!m.trails || m.x+cells.Width(m.text) <= p.now) {
			p.put(m.x, m.y, m.text, m.look, m.use)
		}
	}
}
