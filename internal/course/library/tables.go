package library

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/course/lessondata"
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

// column shows a measure of the scenario, or words.
type column struct {
	measure string
	words   map[string]i18n.Text // by variant, in place of a measure
	title   i18n.Text
	twin    bool // of the row's twin
	judged  bool // coloured by the variant's verdict
}

var lockTitle = i18n.New("lock", "锁")

var comparisons = map[string]comparison{
	"redis/20-wake-up": {ask: i18n.New("With one waiter, and run again with nine: how fast, and at what cost?", "一个等待者，再换成九个：多快，代价是什么？"), rows: i18n.New("variant", "变体"), columns: []column{
		{measure: "hand-off", title: i18n.New("mean hand-off", "平均交接用时")},
		{measure: "all", title: i18n.New("requests in all", "请求总数")},
	}},
	"choose/01-holder-crash": {ask: i18n.New("Which lock? etcd and Consul, like ZooKeeper, keep it on a majority of servers, so it survives a failover. "+
		"These results are for a crashed process, not a lost host. Consul waits two TTLs from A's last renewal, and 15 s more.",
		"选哪把锁？etcd 和 Consul 跟 ZooKeeper 一样，把锁存在过半的服务器上，经得起故障转移。"+
			"这些结果只针对进程崩溃，不含整机消失。Consul 从 A 最后一次续期起等两个 TTL，再多等 15 s。"), rows: lockTitle, columns: []column{
		{measure: "free", title: i18n.New("crash to B", "崩溃到接手")},
		{title: i18n.New("B waits for", "B 在等什么"), words: map[string]i18n.Text{
			"row":       i18n.New("A's host to hang up", "A 的主机关闭连接"),
			"table":     i18n.New("the lease's end", "租约到期"),
			"redis":     i18n.New("the lease's end", "租约到期"),
			"zookeeper": i18n.New("the session's end", "会话过期"),
			"etcd":      i18n.New("the lease's end", "租约到期"),
			"consul":    i18n.New("two TTLs, a safety gap", "两个 TTL 加安全间隔"),
		}},
		{title: i18n.New("choose it if", "什么时候选它"), words: map[string]i18n.Text{
			"row":       i18n.New("work is short; set a timeout", "工作很短，且设了超时"),
			"table":     i18n.New("you have only a database", "手头只有数据库"),
			"redis":     i18n.New("two holders only waste work", "多一个持有者只是白干"),
			"zookeeper": i18n.New("it must survive a failover", "故障转移也不能丢锁"),
			"etcd":      i18n.New("the same, and you run etcd", "同上，且已经在用 etcd"),
			"consul":    i18n.New("the same, and you run Consul", "同上，且已经在用 Consul"),
		}},
	}},
	"choose/02-holder-pause": {ask: i18n.New("The same pause, run on every store: what stops A's late write?", "同样的暂停在每种存储上各跑一遍：什么能挡住 A 迟到的写入？"), rows: lockTitle, columns: []column{
		{measure: "b-granted", title: i18n.New("pause to B's lock", "暂停到 B 拿到锁")},
		{measure: "a-writes", title: i18n.New("A's plain write", "A 直接写入"), judged: true},
		{measure: "a-writes", title: i18n.New("A's guarded write", "A 带防护写入"), judged: true, twin: true},
	}, twins: map[string]string{"row-timeout": "row-same-tx", "*": "-fenced"}},
	"choose/03-cost": {ask: i18n.New("The same work, run on every store: what does a lock cost one client, and 10 that compete from 4 s on?",
		"同样的工作在每种存储上各跑一遍：一个客户端加锁、十个客户端从 4 s 起争抢，开销各有多大？"), rows: lockTitle, columns: []column{
		{measure: "next", title: i18n.New("requests", "加解锁请求数")},
		{measure: "took", title: i18n.New("to lock", "加锁用时")},
		{measure: "hand-off", title: i18n.New("unlock to grant", "释放到获锁")},
		{measure: "requests", title: i18n.New("requests of 10", "争抢请求数")},
		{measure: "woken", title: i18n.New("wake-ups", "争抢唤醒数")},
	}},
}

// focus returns what the headlines and the ending of a scenario's run are about.
func (l *Library) focus(ctx context.Context, sc *script.Scenario, params map[string]string) (catalog.Focus, error) {
	route := lessons.RouteOf(sc.ID)
	f := catalog.Focus{Headline: route.Headline, Ending: route.Ending, Pair: route.Pair, Rows: lessondata.Rows(sc.ID)}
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
	t := &catalog.Table{Ask: catalog.TranslationsOf(c.ask)}
	t.Columns = append(t.Columns, catalog.TranslationsOf(c.rows))
	for _, col := range c.columns {
		t.Columns = append(t.Columns, catalog.TranslationsOf(col.title))
	}
	var twins []*runner.Result
	for _, r := range results {
		if slices.Contains(twins, r) {
			continue
		}
		name := cmp.Or(c.twins[r.Variant], r.Variant+c.twins["*"])
		twin := slicex.Find(results, func(o *runner.Result) bool { return o.Variant == name })
		twins = append(twins, twin)
		row := []catalog.Cell{{Text: catalog.TranslationsOf(lessondata.Label(sc.ID, r.Variant)), Verdict: catalog.Unjudged}}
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

// cell words a measure of r. A nil r is the twin of a variant that is safe without one.
func (c *column) cell(sc *script.Scenario, r *runner.Result) catalog.Cell {
	if r == nil {
		return catalog.Cell{Text: catalog.TranslationsOf(i18n.New("not needed", "不需要")), Verdict: catalog.Unjudged}
	}
	if c.words != nil {
		return catalog.Cell{Text: catalog.TranslationsOf(c.words[r.Variant]), Verdict: catalog.Unjudged}
	}
	value := r.Measure(c.measure)
	cell, text := catalog.Cell{Verdict: catalog.Unjudged}, i18n.Same(value)
	if c.judged {
		cell.Verdict = verdicts[sc.Variant(r.Variant).Verdict]
	}
	switch d, err := time.ParseDuration(value); {
	case err == nil && strings.HasSuffix(value, "s"):
		if d >= time.Second {
			d = d.Round(100 * time.Millisecond)
		}
		text = i18n.Same(i18n.Duration(d))
	case value == "–":
		text = i18n.New("not measured", "未统计")
	case value == "ok" && cell.Verdict == catalog.GoesWrong:
		text = i18n.New("A overwrites B", "A 覆盖了 B")
	case value == "ok":
		text = i18n.New("safe, but B waits", "安全，但 B 要等")
	case value == "rejected":
		text = i18n.New("its token is rejected", "令牌被拒绝")
	case value == "not-held":
		text = i18n.New("rolled back with lock", "随锁的事务一起回滚")
	}
	cell.Text = catalog.TranslationsOf(text)
	return cell
}
