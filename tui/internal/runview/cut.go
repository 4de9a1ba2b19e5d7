package runview

import (
	"slices"

	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// cutAt returns the texts that the layout truncates: the current step and the reasons for
// its violations.
func (s *scene) cutAt(l *layout) []cells.Line {
	e := s.event()
	if e == nil || s.atEnd || l.enlarged {
		return nil
	}
	var out []cells.Line
	if l.said > l.detail.H {
		out = append(out, s.detail())
	}
	if !s.line.Marked(s.step) {
		return out // the narration says why, see untold
	}
	v := s.laneView(l.width)
	room := v.bannerRoom(l.width - v.gutter.width)
	for _, b := range e.Violations {
		if why := s.broken(b)[1]; cells.Width(why) > room {
			out = append(out, cells.Line{{Text: why, Look: looks.Bad}})
		}
	}
	return out
}

// withCut appends the truncated texts to the narration's free rows. If they do not all
// fit, it keeps their end, which is the part missing elsewhere.
func (s *scene) withCut(c content, width, height int) content {
	free := height - len(c.lines)
	var lines []cells.Line
	for _, l := range slices.Backward(s.cut) {
		whole := s.wrapCut(l, width)
		if missing := len(lines) + len(whole) - free; missing > 0 {
			if whole = whole[min(missing, len(whole)):]; len(whole) > 0 {
				whole[0] = slices.Insert(whole[0], 0, cells.Span{Text: s.Sign.Ellipsis})
			}
		}
		lines = append(whole, lines...)
	}
	if len(lines) > 0 && len(lines) < free {
		c.lines = append(c.lines, nil)
	}
	restyle(lines, cells.Faint)
	c.lines = append(c.lines, lines...)
	return c
}

// wrapCut wraps a truncated text for display below the narration.
func (s *scene) wrapCut(l cells.Line, width int) []cells.Line {
	return cells.Wrap(l, min(width, looks.MaxMeasure)-cells.Width(s.Sign.Ellipsis))
}

// missing returns how many more rows the narration needs to show all truncated texts.
func (s *scene) missing(width, height int) int {
	if len(s.cut) == 0 {
		return 0
	}
	rows := len(s.narration(width).lines)
	for _, l := range s.cut {
		rows += len(s.wrapCut(l, width))
	}
	return rows - height
}
