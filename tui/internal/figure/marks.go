package figure

import (
	"slices"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/layout"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
)

// mark is a sign or a label that has its place in the whole picture.
type mark struct {
	sign   *sign // nil for a time
	x, y   int
	text   string
	width  int // of the text of a sign
	look   cells.Look
	use    use
	since  int // the step from which it shows
	until  int // the step from which it does not, or 0
	passed int // it also waits until the present has reached this x

	rounded bool // its text is a time that is not exact
}

// placer finds the places of the marks, on a picture of all that a view will ever show.
type placer struct {
	*painter
	marks  []mark
	labels []mark // those of the marks
	since  int    // of the marks that are being placed
	until  int
	states []cell // the grid without any mark
}

// placeMarks returns the marks of the view that begins with a column of the history.
func (f *Figure) placeMarks(first int) []mark {
	area := f.options.Theme.Canvas(f.left+f.width, f.rows.height).Area()
	p := &placer{painter: f.newPainter(area, f.scale.Last, first)}
	p.drawStates()
	p.states = slices.Clone(p.grid)
	p.placeValues()
	notes := p.placeSigns()
	notes = append(notes, p.placeHooks()...)
	p.placeLabels(notes)
	if !f.options.Bare {
		p.placeTimes()
	}
	return p.marks
}

// placeSigns places the shapes, the most important last, and returns their labels.
func (p *placer) placeSigns() (notes []note) {
	for _, s := range slices.Backward(p.signs) {
		if from, to := p.stretch(s); from >= to && !p.inView(s) {
			continue
		}
		p.begin(s)
		if spots := p.placeSign(s); len(spots) > 0 && len(s.Forms) > 0 && s.Label != layout.LabelNone {
			notes = append(notes, note{s, p.since, s.Forms, spots})
		}
	}
	slices.Reverse(notes)
	return notes
}

// begin starts the marks of a sign's shape.
func (p *placer) begin(s *sign) {
	p.current, p.since, p.until = s, s.Step, 0
	if s.Style.Fleeting() {
		p.until = s.fades
	}
}

// recall takes the marks off the grid that never show together with those that are being placed.
func (p *placer) recall() {
	copy(p.grid, p.states)
	for _, m := range p.marks {
		if !p.meets(m) || !p.contains(m.x, m.y) {
			continue
		}
		for x := m.x; x < min(m.x+m.width, p.edge); x++ {
			c := &p.grid[m.y*p.edge+x]
			if c.use == label && m.use == blank { // the margin of a label that shows at other steps
				continue
			}
			c.use, c.sign, c.shaft = m.use, m.sign, m.text == p.glyphs.shaft
		}
	}
}

// meets reports whether a mark shows at some step together with those that are being placed.
func (p *placer) meets(m mark) bool {
	return (m.until == 0 || p.since < m.until) && (p.until == 0 || m.since < p.until)
}

// placeSign places the shape of a sign, unless each frame draws that, and returns the spots for its label.
func (p *placer) placeSign(s *sign) []spot {
	switch s.Shape {
	case layout.CellBar, layout.CellUnderlay, layout.CellDots:
		return p.barSpots(s)
	case layout.CellLine, layout.CellWall:
		return p.lineSpots(s)
	case layout.CellGauge:
		return p.gaugeSpots(s)
	case layout.CellText:
		return p.pointSpots(s)
	case layout.CellGlyph, layout.CellGlyphAtTo:
		return p.placeGlyph(s)
	case layout.CellArrow, layout.CellShaft:
		return p.placeRequest(s)
	case layout.CellBracket:
		return p.placeBracket(s)
	case layout.CellPath, layout.CellCutPath:
		return p.placePath(s)
	case layout.CellCopy:
		return p.placeCopy(s)
	case layout.CellReturn:
		return p.placeReturn(s)
	case layout.CellCutArrow:
		return p.placeCutArrow(s)
	case layout.CellGhostArrow, layout.CellGhostPath:
		return p.placeGhost(s)
	}
	return nil
}

func (p *placer) mark(x, y int, text string, look cells.Look, u use) {
	p.put(x, y, text, look, u)
	p.marks = append(p.marks, mark{
		sign: p.current, x: x, y: y, text: text, width: cells.Width(text),
		look: look, use: u, since: p.since, until: p.until,
	})
}

// trail places a mark that is a part of something that grows with time.
func (p *placer) trail(x, y int, text string, look cells.Look, u use) {
	p.mark(x, y, text, look, u)
	p.marks[len(p.marks)-1].passed = x + 1
}

// shows reports whether a mark is due at the painter's step.
func (p *painter) shows(m mark) bool {
	return m.since <= p.step && (m.until == 0 || p.step < m.until) && m.passed <= p.now
}

// drawMarks draws the marks that show at the painter's step.
func (p *painter) drawMarks(marks []mark) {
	for _, m := range marks {
		if p.shows(m) {
			p.current = m.sign
			p.put(m.x, m.y, m.text, m.look, m.use)
		}
	}
}
