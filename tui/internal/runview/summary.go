package runview

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/tui/internal/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/markdown"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// summary returns the points to remember and suggests what to do next.
func (s *scene) summary(width int) content {
	text := s.Run.Text(s.Lang)
	c := content{title: s.tr(txt.Summary), lines: s.Markdown(text.Summary, width)}
	var next []cells.Line
	if len(s.Lesson.Variants) > 1 {
		v := catalog.VariantAfter(s.Lesson, s.Variant, 1)
		next = append(next, afterKey(s.VariantKey, width, func(room int) []cells.Line {
			return s.VariantLines(v, s.Lang, room)
		})...)
	}
	if text.Lesson != "" {
		read := txt.ReadLesson
		if markdown.HasTable(text.Lesson) {
			read = txt.ReadTable
		}
		next = append(next, afterKey(s.TextKey, width, func(room int) []cells.Line {
			return cells.Wrap(cells.Line{{Text: s.tr(read)}}, room)
		})...)
	}
	if c.lines != nil && next != nil {
		c.lines = append(c.lines, nil)
	}
	c.lines = append(c.lines, next...)
	return c
}

// afterKey renders text with a hanging indent after a key's label.
func afterKey(key string, width int, text func(room int) []cells.Line) []cells.Line {
	key += " "
	indent := strings.Repeat(" ", cells.Width(key))
	lines := text(width - len(indent))
	for i := range lines {
		lines[i] = slices.Insert(lines[i], 0, cells.Span{Text: key, Look: looks.Accent | cells.Bold})
		key = indent
	}
	return lines
}
