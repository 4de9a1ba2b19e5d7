package realdb

import (
	"database/sql/driver"
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
)

// Dump returns a text that is equal for two runs only if the server is in the same state after them.
// client names a session's client.
//
// That text is the run's history. But holding commits back multiplies the histories, and most of them end alike. So
// where the rows show all that past transactions have left, such a run is known by its history since the oldest open
// transaction began, and by the rows during that time.
func (p *playback) Dump(client func(simsql.Session) string) string {
	name := func(number int) string { return client(p.sessions[number]) }
	if !p.track.rowsShowAll || !slices.ContainsFunc(p.played, (*frame).holdsCommit) || slices.ContainsFunc(p.played, (*frame).showsMask) {
		return p.last().to.history.text(name)
	}
	before := p.beforeOpenTransactions()
	var recent history
	states := []string{p.played[before].view.data.state}
	for i := before + 1; i < len(p.played); i++ {
		f := p.played[i]
		recent, states = recent.after(f, p.played[i-1].view, p.track.traits), append(states, f.view.data.state)
	}
	return fmt.Sprintf("%q\n%s", slices.Compact(states), recent.text(name))
}

// beforeOpenTransactions returns the index of the last frame after which none of the open transactions had begun.
// A statement that waits counts as one.
func (p *playback) beforeOpenTransactions() int {
	last := len(p.played) - 1
	before := last
	for session := range p.sessions {
		i := last
		for p.played[i].view.session(session).state.State != "" { // every session is idle at the start
			i--
		}
		before = min(before, i)
	}
	return before
}

func (f *frame) holdsCommit() bool {
	return slices.ContainsFunc(f.outputs, func(out output) bool { return out.answer.Autocommit == simsql.Held })
}

// showsMask reports whether a client has got a masked value, which it could compare with the rows later.
func (f *frame) showsMask() bool {
	return slices.ContainsFunc(f.outputs, func(out output) bool {
		return len(out.answer.Rows) > 0 && slices.ContainsFunc(out.answer.Rows[0], isMasked)
	})
}

func isMasked(v driver.Value) bool {
	_, is := v.(masked)
	return is
}

// stateOf returns a text of real rows in the server's order, from which a query without ORDER BY picks. In place of
// the masked values it shows which of them are equal, and the order of the times.
func (m masks) stateOf(rows []simsql.Row) string {
	var times, others []string
	for _, row := range rows {
		for _, v := range slices.Concat(row.Key, row.Values) {
			switch mask := m.hideValue(v); {
			case IsMaskedTime(mask):
				times = append(times, v.(string))
			case isMasked(mask):
				others = append(others, v.(string))
			}
		}
	}
	slices.Sort(times)
	hidden := slicex.Unique(slices.Concat(times, others))
	var text strings.Builder
	for _, row := range rows {
		text.WriteString("\n" + row.Table)
		for _, v := range slices.Concat(row.Key, row.Values) {
			if mask := m.hideValue(v); isMasked(mask) {
				fmt.Fprintf(&text, " %v%d", mask, slices.Index(hidden, v.(string)))
			} else {
				fmt.Fprintf(&text, " %#v", v)
			}
		}
	}
	return text.String()
}
