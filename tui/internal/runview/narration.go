package runview

import (
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/sentence"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// narration returns the one text of the cursor's position: the question before the first
// step, the summary after the last, the lesson's own words at a mark, and a generated
// sentence elsewhere. The rules that the step breaks follow it; at a mark, all those broken in its instant.
func (s *stepView) narration(width int) content {
	width = min(width, looks.MaxMeasure)
	switch {
	case s.atEnd:
		return s.summary(width)
	case s.step == 0:
		return s.question(width)
	}
	e := s.event()
	c := content{title: timeText(e.At), lines: s.narrated(width)}
	generated := c.lines == nil
	if generated {
		c.lines = cells.Wrap(cells.Line{{Text: s.sentence(e)}}, width)
	}
	for _, v := range s.timeline.BrokenAt(s.step) {
		if v.Step < s.step && len(s.timeline.MarksOn(s.step)) == 0 {
			continue
		}
		line := cells.Line{{Text: s.broken(v.Invariant), Look: looks.Bad}}
		if generated {
			reason := sentence.Reason(s.timeline, v.Step, v.Violation, s.Lang, s.Run.Text(s.Lang).Phrase)
			line = append(line, cells.Span{Text: sentence.Gap(s.Lang) + reason})
		}
		c.lines = append(c.lines, cells.Hang(line, width, 2)...)
	}
	return c
}

// sentence says what happens in a step and what follows from it.
func (s *stepView) sentence(e *trace.Event) string {
	return sentence.Of(s.timeline, e.Step, s.Lang, s.Run.Text(s.Lang).Phrase)
}

// narrated returns the lesson's texts for the marks at the cursor, or nil.
func (s *stepView) narrated(width int) (lines []cells.Line) {
	for _, m := range s.timeline.MarksOn(s.step) {
		n, ok := s.Run.Text(s.Lang).Narration[m.Name]
		if !ok {
			continue
		}
		if n.Title != "" {
			lines = append(lines, cells.Wrap(cells.Line{{Text: n.Title, Look: looks.Title}}, width)...)
		}
		lines = append(lines, s.Markdown(n.Body, width)...)
	}
	return lines
}

// broken says that a rule is broken.
func (s *stepView) broken(invariant string) string {
	return s.Sign.Broken + " " + s.trf(ruleBroken, s.invariant(invariant))
}

// question returns the lesson's question and the background needed to answer it.
func (s *stepView) question(width int) content {
	c := content{title: s.tr(txt.Question), lines: s.Markdown(s.Lesson.Question, width)}
	for _, l := range c.lines {
		for i := range l {
			l[i].Look |= cells.Bold
		}
	}
	c.lines = paragraphs(c.lines, s.Markdown(s.Lesson.Summary, width), s.narrated(width))
	if v, ok := catalog.FindVariant(s.Lesson, s.Variant); ok && v.Text != "" && !(v.Spoiler && s.HideVerdict) {
		c.lines = paragraphs(c.lines, s.variantLines(v, s.HideVerdict, width))
	}
	return c
}

// variantLines describes a variant, with its verdict unless that is hidden.
func (s *stepView) variantLines(v catalog.Variant, hide bool, width int) []cells.Line {
	switch {
	case !hide:
		return s.VariantLines(v, s.Lang, width)
	case v.Text == "" || v.Spoiler:
		return cells.Wrap(cells.Line{{Text: v.Name, Look: cells.Bold}}, width)
	}
	return s.Markdown(s.trf(txt.VariantText, v.Name, v.Text), width)
}

// paragraphs joins blocks of lines with an empty line between them.
func paragraphs(blocks ...[]cells.Line) (lines []cells.Line) {
	for _, b := range blocks {
		if len(lines) > 0 && len(b) > 0 {
			lines = append(lines, nil)
		}
		lines = append(lines, b...)
	}
	return lines
}
