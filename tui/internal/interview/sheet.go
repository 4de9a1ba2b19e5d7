package interview

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

// sheet lays out the body of a screen: headings, and items of which one is chosen.
type sheet struct {
	app    *screen.App
	width  int
	chosen int
	lines  []cells.Line
	items  []span
}

// span is a range of a sheet's lines.
type span struct{ from, to int }

// blank appends an empty line, unless the terminal is short of rows.
func (s *sheet) blank() {
	if s.app.Height >= 24 {
		s.lines = append(s.lines, nil)
	}
}

func (s *sheet) text(text string, look cells.Look) {
	s.lines = append(s.lines, cells.Wrap(cells.Line{{Text: text, Look: look}}, s.width)...)
}

// remark right-aligns a text on the last line, or below it if that is full.
func (s *sheet) remark(text string) {
	if s.lines[len(s.lines)-1].Width()+2+cells.Width(text) > s.width {
		s.lines = append(s.lines, nil)
	}
	last := &s.lines[len(s.lines)-1]
	gap := strings.Repeat(" ", max(s.width-last.Width()-cells.Width(text), 0))
	*last = append(slices.Clip(*last), cells.Span{Text: gap + text, Look: looks.Dim})
}

// item appends a Markdown text that can be chosen. box and remark may be empty.
func (s *sheet) item(box cells.Span, text, remark string) {
	sign, from := "  ", len(s.lines)
	if len(s.items) == s.chosen {
		sign = s.app.Theme.Sign.Selected + " "
	}
	s.indented(cells.Line{{Text: sign, Look: looks.Accent | cells.Bold}, box}, text)
	if remark != "" {
		s.remark(remark)
	}
	s.items = append(s.items, span{from, len(s.lines)})
}

// detail adds a Markdown text below the last item.
func (s *sheet) detail(text string) {
	s.indented(cells.Line{{Text: "    "}}, text)
	s.items[len(s.items)-1].to = len(s.lines)
}

func (s *sheet) indented(lead cells.Line, text string) {
	for _, line := range s.app.Theme.Markdown(text, s.width-lead.Width()) {
		s.lines = append(s.lines, slices.Concat(lead, line))
		lead = cells.Line{cells.Blank(lead.Width())}
	}
}

// top returns the first visible line, such that the chosen item is in view.
func (s *sheet) top() int {
	if s.chosen >= len(s.items) {
		return 0
	}
	item := s.items[s.chosen]
	return max(0, min(item.from, item.to-s.app.TextRows()))
}

// itemAt returns the item on a row of the screen, or -1.
func (s *sheet) itemAt(y int) int {
	if y < 1 || y > s.app.TextRows() {
		return -1
	}
	line := s.top() + y - 1
	return slices.IndexFunc(s.items, func(item span) bool { return item.from <= line && line < item.to })
}

// draw draws the sheet below a header with the first status that fits.
func (s *sheet) draw(area cells.Area, status ...string) {
	top, rows, end := s.top(), s.app.TextRows(), 1+s.width
	x := area.Put(1, 0, title.In(s.app.Lang), looks.Accent|cells.Bold)
	if more := s.app.Theme.More(top, rows, len(s.lines)); more != "" {
		x = area.Put(x+1, 0, more, looks.Accent)
	}
	if len(status) > 0 {
		text := s.app.Theme.Choose(end-x-1, status...)
		area.Put(end-cells.Width(text), 0, text, looks.Dim)
	}
	for y, line := range s.lines[top:min(top+rows, len(s.lines))] {
		area.PutLine(1, 1+y, line)
	}
}
