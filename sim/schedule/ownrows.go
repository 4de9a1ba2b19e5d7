package schedule

import (
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/abridge"
	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/schedule/puzzle"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// abridgeRows shortens the rows of all boards. It needs them together, to keep the words in which they differ.
func (s *Solution) abridgeRows(sc *script.Scenario) {
	used := abridge.UsedVariables(string(sc.Source()))
	texts := make([][]string, len(s.Boards))
	for i, b := range s.Boards {
		texts[i] = slicex.Unique(slicex.Map(b.Rows, func(r puzzle.Row) string { return r.Text.En }))
	}
	for i, b := range s.Boards {
		b.Rows = slicex.Map(b.Rows, func(whole puzzle.Row) puzzle.Row {
			if whole.Text.En != whole.Text.Zh { // our own words
				return whole
			}
			r := whole
			r.Text = i18n.Same(abridge.Among(whole.Text.En, texts, i, abridge.ForStep))
			r = withUsedColumns(r, used)
			if r != whole {
				r.Whole = i18n.Join(i18n.Same(" → "), whole.Text, whole.Reply).En
			}
			return r
		})
	}
}

// keepsColumns matches the variables of a step that has at least three, and its statement.
var keepsColumns = regexp.MustCompile(`^([\pL\d_]+(?:, [\pL\d_]+){2,}) = (.*)`)

// withUsedColumns reduces a read of several columns to the variables that a step uses, and names them in its reply.
func withUsedColumns(r puzzle.Row, used []string) puzzle.Row {
	m := keepsColumns.FindStringSubmatch(r.Text.En)
	if m == nil {
		return r
	}
	all, values := strings.Split(m[1], ", "), trace.Columns(r.Reply.En)
	var names, named []string
	for i, name := range all {
		if !slices.Contains(used, name) {
			names = append(names, "…")
			continue
		}
		names = append(names, name)
		if len(values) >= len(all) {
			named = append(named, name+" = "+values[i])
		}
	}
	names = slices.Compact(names)
	if len(names) == 1 { // none is used
		return r
	}
	r.Text = i18n.Same(strings.Join(names, ", ") + " = " + m[2])
	if named != nil {
		r.Reply = i18n.Same(strings.Join(named, ", "))
	}
	return r
}
