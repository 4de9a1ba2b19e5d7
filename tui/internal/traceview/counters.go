package traceview

import (
	"strconv"
	"strings"

	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// Columns of the table of counters, in cells.
const (
	countTime   = 11
	countColumn = 9
)

// maxInstants limits the table's rows, so a frame costs no more late in a long run.
const maxInstants = 24

// Counters returns the counter table: the totals, then each instant's share, latest first.
func (v View) Counters(width int) Pane {
	s := newStepView(v)
	c := Pane{Title: s.tr(txt.PaneCounters)}
	column := min(countColumn, max(2, (width-countTime)/3))
	row := func(look cells.Look, name string, columns ...string) cells.Line {
		text := s.Fit(name, countTime)
		used := cells.Width(text)
		for i, c := range columns {
			c = s.Fit(c, column-1)
			end := countTime + (i+1)*column
			text += strings.Repeat(" ", end-used-cells.Width(c)) + c
			used = end
		}
		return cells.Line{{Text: text, Look: look}}
	}
	total := s.timeline.Counts(s.Step)
	c.Lines = []cells.Line{
		row(looks.Dim, "", s.tr(txt.CountRequests), s.tr(txt.CountWoken), s.tr(txt.CountWaiting)),
		row(cells.Bold, s.tr(txt.CountTotal), number(total.Requests), number(total.Woken), number(total.Waiting)),
	}
	limit := len(c.Lines) + maxInstants
	for at, n := range s.timeline.Instants(s.Step) {
		if len(c.Lines) == limit {
			break
		}
		look := looks.Plain
		if at == s.world.At {
			look = looks.Accent
		}
		c.Lines = append(c.Lines, row(look, timeText(at), added(n.Requests), added(n.Woken), number(n.Waiting)))
	}
	return c
}

func added(n int32) string {
	if n > 0 {
		return "+" + number(n)
	}
	return "0"
}

func number(n int32) string { return strconv.Itoa(int(n)) }
