package search

import (
	"regexp"
	"strings"

	"github.com/rivo/uniseg"

	"github.com/lockstep-sim/lockstep/lessons"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// page collects lines in one language. It quotes control characters, which a lock's values
// or errors may contain.
type page struct {
	strings.Builder
	lang  lessons.Lang
	width int // in columns; 0 means no limit
}

func (p *page) gap() { p.WriteString("\n") }

// line adds an indented paragraph.
func (p *page) line(indent int, text words) { p.hang(strings.Repeat(" ", indent), indent, text) }

// item adds a paragraph beside a label.
func (p *page) item(label, text words) {
	const column = 16 // fits the name of any class
	first := "  " + label.in(p.lang) + "  "
	p.hang(first+strings.Repeat(" ", max(column-uniseg.StringWidth(first), 0)), column, text)
}

// hang adds a paragraph that begins after first, and indents its further lines.
func (p *page) hang(first string, indent int, text words) {
	line := first
	for i, piece := range pieces(script.Printable(text.in(p.lang))) {
		if i > 0 && p.width > 0 && uniseg.StringWidth(strings.TrimRight(line+piece, " ")) > p.width {
			p.WriteString(strings.TrimRight(line, " ") + "\n")
			line = strings.Repeat(" ", indent)
		}
		line += piece
	}
	p.WriteString(line + "\n")
}

// glued matches two pieces, joined by a NUL, that belong together: a number and its unit, or
// the parts of a name such as redis/plain-delete.
var glued = regexp.MustCompile(`\d \x00ms\b|[!-~]\x00[!-~]`)

// pieces splits a text where a line may end.
func pieces(text string) []string {
	var out []string
	for state := -1; text != ""; {
		var piece string
		piece, text, _, state = uniseg.FirstLineSegmentInString(text, state)
		if last := len(out) - 1; last >= 0 && glued.MatchString(out[last]+"\x00"+piece) {
			out[last] += piece
		} else {
			out = append(out, piece)
		}
	}
	return out
}

// block adds indented lines, which are never wrapped.
func (p *page) block(text string) {
	for line := range strings.Lines(text) {
		if line = strings.TrimRight(strings.ReplaceAll(line, "\t", "  "), "\n"); line != "" {
			p.WriteString("  " + script.Printable(line) + "\n")
		}
	}
}
