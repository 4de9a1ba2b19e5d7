package cells

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rivo/uniseg"
)

// Wrap breaks a line into lines of at most width cells. It follows UAX #14: it breaks at
// spaces and between Chinese characters, but not before closing punctuation or within "5 s".
// It keeps common Chinese terms whole. Longer words are cut.
func Wrap(l Line, width int) []Line { return Hang(l, width, 0) }

// Hang is like [Wrap], but indents all lines after the first.
func Hang(l Line, width, indent int) []Line {
	var lines []Line
	for _, r := range breaks(l.Text(), max(width, 2), max(width-indent, 2)) {
		lines = append(lines, l.Slice(r.from, r.to))
	}
	return Indent(lines, Span{}, Blank(indent))
}

// TableRow wraps each text to the width of its column, and sets them side by side, gap cells apart.
func TableRow(texts []Line, widths []int, gap int) (lines []Line) {
	x := 0
	for i, text := range texts {
		for y, part := range Wrap(text, widths[i]) {
			if y == len(lines) {
				lines = append(lines, nil)
			}
			if len(part) > 0 {
				lines[y] = slices.Concat(lines[y], Line{Blank(x - lines[y].Width())}, part)
			}
		}
		x += widths[i] + gap
	}
	return lines
}

// Indent puts first before the first line and rest before the others. It changes and returns lines.
func Indent(lines []Line, first, rest Span) []Line {
	for i := range lines {
		if first.Text != "" {
			lines[i] = append(Line{first}, lines[i]...)
		}
		first = rest
	}
	return lines
}

// Blank returns n spaces, or none if n is negative.
func Blank(n int) Span { return Span{Text: strings.Repeat(" ", max(n, 0))} }

// span is a range of bytes.
type span struct{ from, to int }

// breaker collects the lines of a text.
type breaker struct {
	width int // of the current line
	rest  int // of those that follow
	lines []span
	line  span // the current line, without the blanks at its end
	used  int  // its cells, including the blanks at its end
}

// mandatoryBreaks are the characters after which UAX #14 starts a new line.
const mandatoryBreaks = "\n\v\f\r\u0085\u2028\u2029"

// breaks returns the lines of a text, given the widths of the first line and of the rest.
func breaks(text string, first, rest int) []span {
	if len(text) <= 2*first && Width(text) <= first && !strings.ContainsAny(text, mandatoryBreaks) {
		return []span{{0, len(strings.TrimRight(text, " "))}} // finding the breaks is slow
	}
	b := breaker{width: first, rest: rest}
	state, at := -1, 0
	for left := text; left != ""; {
		var piece string
		var must bool
		piece, left, must, state = uniseg.FirstLineSegmentInString(left, state)
		for left != "" && inseparable(piece, left) {
			_, left, must, state = uniseg.FirstLineSegmentInString(left, state)
			piece = text[at : len(text)-len(left)]
		}
		b.add(piece, at)
		at += len(piece)
		if must && left != "" {
			b.flush(at)
		}
	}
	b.flush(at)
	return b.lines
}

// inseparable reports whether a break after a piece would split a duration, a term, or a path from its root.
func inseparable(piece, rest string) bool {
	return beforeUnit(piece, rest) || withinTerm(piece, rest) || strings.HasSuffix(piece, " /")
}

var unit = regexp.MustCompile(`^m?s\b`)

// beforeUnit reports whether a piece ends with a number whose unit of time comes next.
func beforeUnit(piece, rest string) bool {
	n := len(piece)
	afterNumber := n > 1 && piece[n-1] == ' ' && '0' <= piece[n-2] && piece[n-2] <= '9'
	return afterNumber && unit.MatchString(rest)
}

// add appends a piece that begins at byte at, on a new line if need be.
func (b *breaker) add(piece string, at int) {
	trimmed := strings.TrimRight(piece, " \n")
	w := Width(trimmed)
	if b.used > 0 && b.used+w > b.width {
		b.flush(at)
	}
	for w > b.width {
		cut := len(prefix(trimmed, b.width))
		b.line.to = at + cut
		b.flush(at + cut)
		piece, trimmed, at = piece[cut:], trimmed[cut:], at+cut
		w = Width(trimmed)
	}
	b.line.to = at + len(trimmed)
	b.used += w + len(strings.TrimRight(piece[len(trimmed):], "\n"))
}

// flush ends the current line; the next one begins at byte at.
func (b *breaker) flush(at int) {
	b.lines = append(b.lines, b.line)
	b.line, b.used, b.width = span{at, at}, 0, b.rest
}

// Slice returns the part of the line between two byte offsets of its text.
func (l Line) Slice(from, to int) Line {
	var out Line
	at := 0
	for _, s := range l {
		low, high := max(from-at, 0), min(to-at, len(s.Text))
		if low < high {
			out = append(out, Span{s.Text[low:high], s.Look})
		}
		at += len(s.Text)
	}
	return out
}
