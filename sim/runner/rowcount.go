package runner

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// The parameter that says how a MySQL driver counts the rows of a write, and the value that runs do not use by default.
const RowCount, MatchedRows = "row-count", "matched"

// CountsDiffer explains the two values of [RowCount], and says what to add to a file.
var CountsDiffer = i18n.New(
	`Connector/J, Django and SQLAlchemy count the rows that a write matches. If your driver counts only changed rows, `+
		`as those of Go and PHP do, add the line "param row-count=changed".`,
	"Connector/J、Django 和 SQLAlchemy 返回的是写入匹配到的行数。如果你的驱动像 Go 和 PHP 那样只计算实际改变的行，请加一行“param row-count=changed”。")

// WithMatchedRows returns the settings for a MySQL driver that counts matched rows. It reports whether a verdict
// needs them too, because the variant keeps the count of a write, and does not say how its driver counts.
func (s Settings) WithMatchedRows() (_ Settings, needed bool) {
	p, err := newPlan(s)
	if err != nil || p.setup.SQL == nil || p.setup.SQL.Store != "mysql" || p.params[RowCount] != "either" {
		return s, false // a run reports the error
	}
	params := map[string]string{}
	maps.Copy(params, s.Params)
	params[RowCount] = MatchedRows
	s.Params = params
	return s, p.keepsCount()
}

// keepsCount reports whether a variable keeps the count of a write, or a statement asks the server for one.
func (p *plan) keepsCount() bool {
	for _, st := range p.setup.SQL.Schema {
		if sqltext.AsksAboutPrevious.MatchString(st.Text) {
			return true
		}
	}
	keeps := func(st script.Step) bool {
		if !st.IsSQL() {
			return false
		}
		isQuery := strings.HasPrefix(sqltext.Outline(st.Args[0].Text), "SELECT ")
		return len(st.Into) > 0 && !isQuery || sqltext.AsksAboutPrevious.MatchString(st.Args[0].Text)
	}
	return slices.ContainsFunc(p.members, func(m script.Member) bool { return slices.ContainsFunc(m.Steps, keeps) })
}

// maxListed is the most statements that [NeedsChangedRows] lists.
const maxListed = 20

// NeedsChangedRows returns the reason to refuse a variant that passes, but not with matched rows. The run with those
// has gone wrong at a step, and the text lists the statements up to it.
func NeedsChangedRows(variant string, t *trace.Trace, step int) string {
	var order []string
	previous := ""
	for i := 1; i <= step; i++ {
		e := t.Event(i)
		if e.Kind != trace.KindExec || e.Actor != "mysql" {
			continue
		}
		if e.Request().Name != simsql.AutocommitCommand || e.Peer != previous { // else nobody has come before that commit
			order = append(order, fmt.Sprintf("  %s: %s → %s", e.Peer, e.Text, e.Reply))
		}
		previous = e.Peer
	}
	if len(order) > maxListed {
		order = append([]string{"  …"}, order[len(order)-maxListed:]...)
	}
	return fmt.Sprintf("variant %s holds only if the driver counts changed rows. %s With matched rows, this order breaks it:\n\n%s",
		variant, CountsDiffer.En, strings.Join(order, "\n"))
}
