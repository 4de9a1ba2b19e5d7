package runview

import (
	"fmt"
	"path"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// code returns the source around the executing line. For a step of the network or of a
// store it shows the line that executed last.
func (s *stepView) code(width, height int) content {
	c := content{title: s.tr(txt.PaneCode)}
	step := s.timeline.SourceStep(s.step)
	if step == 0 {
		none := txt.NoCodeYet
		if s.timeline.SourceStep(s.timeline.Len()) == 0 {
			none = txt.NoCode
		}
		c.lines = cells.Wrap(cells.Line{{Text: s.tr(none), Look: looks.Dim}}, width)
		return c
	}
	src := s.timeline.Trace.Event(step).Source
	c.title = s.codeTitle(step, width-10)
	file := s.Run.sources[src.File]
	if file.err != nil {
		c.lines = append(c.lines, cells.Wrap(cells.Line{{Text: file.err.Error(), Look: looks.Bad}}, width)...)
		return c
	}
	var at, rows int
	c.lines, at, rows = s.sourceLines(file, src.Line, width, height)
	c.top = at - max(height-rows+1, 0)/2
	return c
}

// codeMark returns the sign and look of the latest line of code. It is bright only in the step
// that executes it.
func (s *stepView) codeMark() (string, cells.Look) {
	if s.timeline.SourceStep(s.step) == s.step && !s.atEnd {
		return s.Sign.Executing, looks.Accent
	}
	return s.Sign.Note, looks.Dim
}

// drawCodeLine draws the latest line of code with its position.
func (s *stepView) drawCodeLine(a cells.Area) {
	step := s.timeline.SourceStep(s.step)
	if step == 0 {
		return
	}
	src := s.timeline.Trace.Event(step).Source
	x := a.Put(0, 0, baseName(src), looks.Dim) + 1
	if file := s.Run.sources[src.File]; file.err == nil && src.Line >= 1 && src.Line <= len(file.lines) {
		mark, look := s.codeMark()
		a.Put(x, 0, s.choose(a.Width()-x, []string{mark + " " + strings.TrimSpace(file.lines[src.Line-1])}), look)
	}
}

func baseName(src trace.Source) string { return fmt.Sprintf("%s:%d", path.Base(src.File), src.Line) }

// codeTitle returns the longest form of a step's file and line that fits.
func (s *stepView) codeTitle(step, width int) string {
	src := s.timeline.Trace.Event(step).Source
	position, base := src.String(), baseName(src)
	titles := []string{s.tr(txt.PaneCode) + " " + position, position, base}
	if step != s.step {
		for i, text := range titles {
			titles[i] = s.trf(txt.SinceStep, text, step)
		}
		titles = append(titles, base)
	}
	return s.Choose(width, titles...)
}

// sourceLines renders a file without the visible lines' common indent, and returns the
// first row and row count of the executing line. That line always wraps, because its end
// often matters most; the others wrap only in an enlarged pane.
func (s *stepView) sourceLines(file sourceFile, executing, width, height int) (lines []cells.Line, at, rows int) {
	indent := file.indent(executing, height/2)
	for i, text := range file.lines {
		text = strings.TrimPrefix(text, indent)
		look := looks.Plain
		if file.comment(text) || s.Focus != PaneCode {
			look = looks.Dim
		}
		switch {
		case i+1 == executing:
			mark, look := s.codeMark()
			wrapped := s.wrapCode(text, width, mark, look)
			at, rows = len(lines), len(wrapped)
			lines = append(lines, wrapped...)
		case s.Focus != PaneCode && max(i-executing, executing-i) > height: // out of sight
			lines = append(lines, nil)
		case s.whole:
			lines = append(lines, s.wrapCode(text, width, " ", look)...)
		default:
			lines = append(lines, cells.Line{{Text: "  "}, {Text: s.Fit(text, width-2), Look: look}})
		}
	}
	return lines, at, rows
}

// wrapCode wraps a line of code after a mark. An enlarged pane gives it a hanging indent;
// a narrow pane drops the indent of a line that does not fit.
func (s *stepView) wrapCode(text string, width int, mark string, look cells.Look) []cells.Line {
	more := 0
	if s.whole {
		more = 2
	}
	code := strings.TrimLeft(text, " ")
	before := strings.Repeat(" ", len(text)-len(code))
	room := width - 2 - len(before)
	if cells.Width(code) > room && !s.whole {
		before, room = "", width-2
	}
	lines := cells.Hang(cells.Line{{Text: code, Look: look}}, room, more)
	for i, l := range lines {
		first := cells.Span{Text: "  " + before}
		if i == 0 {
			first = cells.Span{Text: mark + strings.Repeat(" ", 2-cells.Width(mark)) + before, Look: look}
		}
		lines[i] = append(cells.Line{first}, l...)
	}
	return lines
}

// sourceFile is a file that steps of a run point to.
type sourceFile struct {
	lines []string // with blanks instead of tabs
	mark  string   // the comment prefix
	err   error
}

func newSourceFile(name, text string, err error) sourceFile {
	mark := "//"
	if strings.HasSuffix(name, ".lua") || strings.HasSuffix(name, ".sql") {
		mark = "--"
	}
	text = strings.ReplaceAll(strings.TrimRight(text, "\n"), "\t", "  ")
	return sourceFile{lines: strings.Split(text, "\n"), mark: mark, err: err}
}

func (f *sourceFile) comment(line string) bool {
	return strings.HasPrefix(strings.TrimLeft(line, " "), f.mark)
}

// indent returns the common indent of the 2×around lines centred on line.
func (f *sourceFile) indent(line, around int) string {
	indent, found := "", false
	for i := max(line-1-around, 0); i < min(line-1+max(around, 1), len(f.lines)); i++ {
		trimmed := strings.TrimLeft(f.lines[i], " ")
		if trimmed == "" {
			continue
		}
		own := f.lines[i][:len(f.lines[i])-len(trimmed)]
		if !found || len(own) < len(indent) {
			indent, found = own, true
		}
	}
	return indent
}
