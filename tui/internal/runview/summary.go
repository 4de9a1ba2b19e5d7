package runview

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/markdown"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// summary returns the points to remember and suggests what to do next.
func (s *stepView) summary(width int) content {
	text := s.Run.Text(s.Lang)
	c := content{title: s.tr(txt.Summary), lines: s.Markdown(text.Summary, width)}
	if s.HidePoints {
		c.lines = s.runSummary(width)
	}
	var next []cells.Line
	if v, ok := catalog.FindVariant(s.Lesson, s.Variant); ok && v.Verdict == catalog.DataRight {
		sign, look := s.Verdict(v.Verdict)
		next = cells.Hang(cells.Line{{Text: sign + " ", Look: look}, {Text: s.tr(dataSafe), Look: looks.Good}}, width, 2)
	}
	if s.Score != "" {
		next = append(next, cells.Wrap(cells.Line{{Text: s.Score, Look: looks.Yours}}, width)...)
	}
	if s.After.Name != "" {
		next = append(next, afterKey(s.VariantKey, width, func(room int) []cells.Line {
			return s.variantLines(s.After, s.HideAfter, room)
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
	for _, l := range s.Next {
		if l.Width() <= width {
			next = append(next, l)
		} else {
			next = append(next, cells.Hang(l, width, 2)...)
		}
	}
	if s.Presenting {
		next = nil
	}
	c.lines = paragraphs(s.unfinished(width), c.lines, next)
	return c
}

// runSummary sums up this run alone.
func (s *stepView) runSummary(width int) (lines []cells.Line) {
	for _, name := range s.Run.Trace.Broken() {
		lines = append(lines, cells.Hang(cells.Line{{Text: s.broken(name), Look: looks.Bad}}, width, 2)...)
	}
	if lines == nil {
		lines = cells.Wrap(cells.Line{{Text: s.tr(noRuleBroken)}}, width)
	}
	return append(lines, cells.Wrap(cells.Line{{Text: s.tr(pointsLater), Look: looks.Dim}}, width)...)
}

// unfinished names the clients that still have steps to do, and says what a few of them do.
func (s *stepView) unfinished(width int) []cells.Line {
	actors := slices.DeleteFunc(s.Run.withRole(trace.RoleClient), func(a int) bool { return !s.world.Actors[a].Unfinished() })
	if len(actors) == 0 {
		return nil
	}
	names := s.Run.names(actors)
	for i := 0; len(actors) <= maxNamed && i < len(actors); i++ {
		if st := s.activity(actors[i]); st.forms != nil {
			names[i] += s.trf(txt.WithReason, st.forms[0])
		}
	}
	list := s.choose(2*width, []string{ranges(names), some(names)})
	return cells.Wrap(cells.Line{{Text: s.trf(unfinished, list), Look: cells.Bold}}, width)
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
