package library

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/lessons"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// comparison lays out the table that ends a lesson. It must fit 76 cells.
type comparison struct {
	ask, rows i18n.Text // rows is the title of the first column
	columns   []column
	// twins maps a variant to the one that shares its row. The key "*" gives a suffix for all others.
	twins map[string]string
}

// column shows a measure of the scenario.
type column struct {
	measure string
	title   i18n.Text
	twin    bool // of the row's twin
	judged  bool // coloured by the variant's verdict
}

var lockTitle = i18n.New("lock", "锁")

var comparisons = map[string]comparison{
	"redis/20-wake-up": {ask: i18n.New("Which is faster, and what does it cost?", "哪种更快，代价是什么？"), rows: i18n.New("variant", "变体"), columns: []column{
		{measure: "hand-off", title: i18n.New("mean hand-off", "平均交接用时")},
		{measure: "waiting", title: i18n.New("requests while waiting", "等待期间的请求")},
		{measure: "all", title: i18n.New("in all", "请求总数")},
	}},
	"choose/01-holder-crash": {ask: i18n.New("How long does a crash block the lock?", "崩溃后锁会被占多久？"), rows: lockTitle, columns: []column{
		{measure: "free", title: i18n.New("from the crash until B has the lock", "从崩溃到 B 拿到锁")},
	}},
	"choose/02-holder-pause": {ask: i18n.New("Which lock stops A's late write?", "哪种锁能挡住 A 迟到的写入？"), rows: lockTitle, columns: []column{
		{measure: "b-granted", title: i18n.New("B gets it after", "B 拿到锁要等")},
		{measure: "a-writes", title: i18n.New("without fencing", "没有栅栏"), judged: true},
		{measure: "a-writes", title: i18n.New("with fencing", "有栅栏"), judged: true, twin: true},
	}, twins: map[string]string{"row-timeout": "row-same-tx", "*": "-fenced"}},
	"choose/03-cost": {ask: i18n.New("What does each lock cost?", "每种锁的开销有多大？"), rows: lockTitle, columns: []column{
		{measure: "next", title: i18n.New("requests", "请求数")},
		{measure: "took", title: i18n.New("acquire", "加锁用时")},
		{measure: "hand-off", title: i18n.New("A's unlock to B", "A 解锁到 B 拿到")},
		{measure: "requests", title: i18n.New("requests for 10", "十次争抢的请求")},
		{measure: "woken", title: i18n.New("wake-ups", "唤醒次数")},
	}},
}

// focus returns what the headlines and the ending of a scenario's run are about.
func (l *Library) focus(ctx context.Context, sc *script.Scenario, params map[string]string) (catalog.Focus, error) {
	route := lessons.RouteOf(sc.ID)
	f := catalog.Focus{Headline: route.Headline, Ending: route.Ending, Pair: route.Pair}
	f.Permits, _ = strconv.Atoi(params["permits"])
	if c, ok := comparisons[sc.ID]; ok && !l.Watches(sc.ID) {
		results, err := l.measures(ctx, sc)
		if err != nil {
			return f, err
		}
		f.Table = c.table(sc, results)
	}
	return f, nil
}

func (c *comparison) table(sc *script.Scenario, results []*runner.Result) *catalog.Table {
	t := &catalog.Table{Ask: c.ask, Columns: []i18n.Text{c.rows}}
	for _, col := range c.columns {
		t.Columns = append(t.Columns, col.title)
	}
	var twins []*runner.Result
	for _, r := range results {
		if slices.Contains(twins, r) {
			continue
		}
		var twin *runner.Result
		name := cmp.Or(c.twins[r.Variant], r.Variant+c.twins["*"])
		if i := slices.IndexFunc(results, func(o *runner.Result) bool { return o.Variant == name }); i >= 0 {
			twin, twins = results[i], append(twins, results[i])
		}
		row := []catalog.Cell{{Text: i18n.Same(r.Variant), Verdict: catalog.Unjudged}}
		for _, col := range c.columns {
			if col.twin {
				row = append(row, col.cell(sc, twin))
			} else {
				row = append(row, col.cell(sc, r))
			}
		}
		t.Rows = append(t.Rows, row)
	}
	return t
}

// cell words a measure of r, which may be nil.
func (c *column) cell(sc *script.Scenario, r *runner.Result) catalog.Cell {
	if r == nil {
		return catalog.Cell{Text: i18n.Same("–"), Verdict: catalog.Unjudged}
	}
	value := r.Measure(c.measure)
	cell := catalog.Cell{Text: i18n.Same(value), Verdict: catalog.Unjudged}
	if c.judged {
		cell.Verdict = verdicts[sc.Variant(r.Variant).Verdict]
	}
	switch d, err := time.ParseDuration(value); {
	case err == nil && strings.HasSuffix(value, "s"):
		if d >= time.Second {
			d = d.Round(100 * time.Millisecond)
		}
		cell.Text = i18n.Same(i18n.Duration(d))
	case value == "ok" && cell.Verdict == catalog.GoesWrong:
		cell.Text = i18n.New("A overwrites B", "A 覆盖了 B")
	case value == "ok":
		cell.Text = i18n.New("safe, but B waits", "安全，但 B 要等")
	case value == "rejected":
		cell.Text = i18n.New("rejected", "被拒绝")
	case value == "not-held":
		cell.Text = i18n.New("same tx: rolled back", "同一事务：被回滚")
	}
	return cell
}
