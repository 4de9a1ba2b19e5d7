package textscreen

import (
	"cmp"
	"regexp"
	"slices"
	"sort"
	"strconv"
	"strings"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/match"
)

// document is a page's text after layout. Positions in it are byte offsets, which put hits
// and links in reading order, one column after the other.
type document struct {
	lines    []cells.Line // of the page
	text     string       // all columns, each line with a line feed
	starts   []lineStart  // of the lines of the text, in order
	passages []passage    // in order
	ids      []span       // the parts of the text that look like a lesson's ID
}

// lineStart maps the offset at which a line begins to its row and column on the page.
type lineStart struct{ at, line, x int }

// passage is a part of the text that exists in every language. It ends at the next one.
type passage struct {
	id string
	at int
}

// column is a part of a page from top to bottom.
type column struct {
	x        int
	sections []section
}

// section is the text of a passage. Without an ID it is identified by its index, which
// must then be the same in every language and at every width.
type section struct {
	id    string
	lines []cells.Line
}

func newDocument(columns ...column) document {
	var d document
	var b strings.Builder
	for _, c := range columns {
		line := 0
		for _, s := range c.sections {
			d.passages = append(d.passages, passage{cmp.Or(s.id, strconv.Itoa(len(d.passages))), b.Len()})
			for _, l := range s.lines {
				d.starts = append(d.starts, lineStart{b.Len(), line, c.x})
				b.WriteString(l.Text() + "\n")
				d.put(line, c.x, l)
				line++
			}
		}
	}
	d.text = b.String()
	d.ids = d.find(lessonPattern)
	return d
}

// put appends a column's line to a row of the page.
func (d *document) put(line, x int, l cells.Line) {
	if line == len(d.lines) {
		d.lines = append(d.lines, nil)
	}
	if space := x - d.lines[line].Width(); space > 0 {
		d.lines[line] = append(d.lines[line], cells.Blank(space))
	}
	d.lines[line] = append(d.lines[line], l...)
}

// startBefore returns the index in starts of the line that contains an offset.
func (d *document) startBefore(at int) int {
	i := sort.Search(len(d.starts), func(i int) bool { return d.starts[i].at > at })
	return max(i-1, 0)
}

// lineAt returns the row that contains an offset.
func (d *document) lineAt(at int) int {
	if len(d.starts) == 0 {
		return 0
	}
	return d.starts[d.startBefore(at)].line
}

// startOf returns the offset at which a row begins.
func (d *document) startOf(line int) int {
	if i := slices.IndexFunc(d.starts, func(s lineStart) bool { return s.line == line }); i >= 0 {
		return d.starts[i].at
	}
	return len(d.text)
}

// span is a range of offsets. It may span lines.
type span struct{ from, to int }

func (d *document) find(what *regexp.Regexp) []span {
	return slicex.Map(what.FindAllStringIndex(d.text, -1), func(m []int) span { return span{m[0], m[1]} })
}

// startsOf returns the offsets at which spans begin.
func startsOf(list []span) match.Hits { return slicex.Map(list, func(s span) int { return s.from }) }

// restyle changes the look of a span on an area whose first row is line top.
func (d *document) restyle(a cells.Area, top int, s span, change func(cells.Look) cells.Look) {
	for i := d.startBefore(s.from); i < len(d.starts) && d.starts[i].at < s.to; i++ {
		l := d.starts[i]
		text, _, _ := strings.Cut(d.text[l.at:s.to], "\n")
		from := max(s.from-l.at, 0)
		from += len(text[from:]) - len(strings.TrimLeft(text[from:], margin))
		a.Sub(l.x+cells.Width(text[:from]), l.line-top, cells.Width(text[from:]), 1).Restyle(change)
	}
}

// cache keeps the latest layout of a long text, which every key and frame asks for
// several times.
type cache struct {
	key      string
	width    int
	document document
}

// get calls layOut only if the content's key or the width has changed.
func (c *cache) get(key string, width int, layOut func(width int) []section) document {
	if c.key != key || c.width != width {
		*c = cache{key, width, newDocument(column{sections: layOut(width)})}
	}
	return c.document
}
