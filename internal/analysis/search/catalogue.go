package search

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/story"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// template is a workload for kinds of lock.
type template struct {
	name string
	// setting introduces a story without deviations, if there is anything special to say.
	setting i18n.Text
	// only lists the references that it suits; empty means all but the latch.
	only []string
	// early lists the classes of the first round. The others wait for the second.
	early []story.Class
	// earlyOnly leaves out the other classes, because most faults would break the checks.
	earlyOnly bool
	// params are set on the variant, and checks replace the usual ones.
	params, checks string
	body           string
}

// The workloads that the search treats specially.
const (
	fenced    = "fenced"     // needs tokens
	crowd     = "crowd"      // finds a cost rather than a harm
	renewals  = "renewals"   // the same; needs a lock that renews
	fullLease = "full-lease" // tests the holder's deadline
	longWait  = "long-wait"  // for a library that renews
	twice     = "twice"      // the same
	overrun   = "overrun"    // for a library that does not
)

const (
	threeInTurn = `lock job
client A: acquire; work $work; release
client B: at 100ms acquire; work $work; release
client C: at 200ms acquire; work $work; release`
	twoInTurn = `lock job
client A: acquire; work 1s; release
client B: at 100ms acquire; work 1s; release`
	twoWriters = `lock job
resource data=0
client A: acquire; work $work; write data=1; release
client B: at 100ms acquire; write data=2; work $work; release`
)

// catalogue lists the workloads. The first one that suits a lock must run; the others are
// skipped if the lock cannot perform their steps.
var catalogue = []template{
	{name: "hand-over", early: []story.Class{story.Shift}, earlyOnly: true, params: "bound=HANDOVER", body: twoInTurn},
	{name: "turns", early: Classes, body: threeInTurn},
	{name: "long-work", setting: i18n.New("A holds the lock through several renewals", "A 长时间持锁并多次续期"),
		early: []story.Class{story.Partition, story.Expire, story.StoreClock}, checks: lockChecks + " no-false-renewal", body: `lock job
client A: acquire; work $long until-lost; release
client B: at 1s acquire; work $work; release`},
	{name: "latecomer", setting: i18n.New("A client asks once, without waiting", "客户端只尝试一次，不等待"), body: `lock job
client A: acquire; work $work; release
client B: at 1s try; work $work; release
client C: at 11s try; work $work; release`},
	{name: "again", setting: i18n.New("A asks again for the lock that it holds", "A 持锁期间再次加锁"), body: `lock job
client A: acquire; try; release; work $work; release
client B: at 100ms acquire; work $work; release`},
	{name: "instances", setting: i18n.New("Two instances of one service ask for the lock", "同一服务的两个实例先后加锁"), earlyOnly: true, body: `lock job
client A1: acquire; work 1s; release
client A2: at 100ms acquire; work 1s; release`},
	{name: "two-keys", setting: i18n.New("Two locks have similar names", "两把锁的名字相近"), earlyOnly: true, params: "bound=HANDOVER",
		only: []string{"redis", "zookeeper", "etcd", "consul", "sqlite", "postgres", "rowlock", "sessionlock"}, body: `lock a:b a/b
client A: acquire; work $work; release
client B: at 100ms acquire on=a/b; work $work; release on=a/b`},
	{name: fenced, setting: i18n.New("The clients write with fencing tokens", "各客户端带着栅栏令牌写入"),
		early: []story.Class{story.Pause}, params: "resource=fenced TOKENS", body: twoWriters},
	{name: "unfenced", body: twoWriters},
	{name: "upgrade", setting: i18n.New("Two readers both ask to write", "两个读者都想升级为写者"),
		only: []string{"redis/read-write"}, params: "reentry=on", body: `lock job
client A: acquire read; work 1s; acquire write; work 1s; release write; release read
client B: at 100ms acquire read; work 1s; acquire write; work 1s; release write; release read`},
	{name: "mixed-queue", setting: i18n.New("A reader queues between two writers", "一个读者排在两个写者之间"),
		only: []string{"zookeeper/read-write"}, body: `lock job
client A: acquire write; work $work; release
client B: at 100ms acquire read; work $work; release
client C: at 200ms acquire write; work $work; release`},
	{name: "pooler", setting: i18n.New("The clients share database sessions through a pooler", "各客户端通过连接池代理共用数据库会话"),
		only: []string{"sessionlock"}, params: "pooler=on", body: twoInTurn},
	{name: fullLease, setting: i18n.New("A works until its fixed lease ends", "A 一直工作到固定租期结束"),
		only: []string{"redis"}, early: []story.Class{story.Delay}, earlyOnly: true, body: `lock job
client A: acquire lease=6s; work $work; work $work until-lost; exit
client B: at 6005ms try; release`},
	{name: "several", setting: i18n.New("B asks for two locks at once while A holds one of them", "A 持有其中一把锁时，B 同时申请两把锁"),
		only: []string{"redis/multi"}, body: `lock cart stock
client A: acquire on=stock; work $work; release on=stock
client B: at 100ms try; work $work; release`},
	{name: "clean-up", setting: i18n.New("A job deletes old rows", "清理任务删除旧记录"),
		only: []string{"sqlite", "postgres"}, early: []story.Class{story.Delay}, body: `lock job
client A: acquire; work 1s; release
client J: at 70s clean-up 1m
client B: at 71s acquire; work $work; release`},
	{name: "old-queue", setting: i18n.New("The queue's sequence numbers reach 2147483647", "队列的序号到达上限 2147483647"),
		only: []string{"zookeeper"}, params: "sequence=2147483647", body: threeInTurn},
	{name: crowd, setting: i18n.New("Two clients wait behind the holder", "两个客户端排在持有者后面"),
		only: []string{"zookeeper", "etcd"}, earlyOnly: true, checks: "no-herd", body: threeInTurn},
	{name: "latch", setting: i18n.New("Clients wait for a latch", "客户端等待倒计时闩"),
		only: []string{"redis/latch"}, early: []story.Class{story.Shift}, earlyOnly: true, checks: "no-long-wait", body: `lock job
client A: latch 1; work 1s; count-down
client B: at 100ms await timeout=1m`},
	{name: renewals, setting: i18n.New("A holds the lock through several renewals", "A 长时间持锁并多次续期"),
		early: []story.Class{story.Break, story.Drop}, earlyOnly: true, checks: "no-lost-lease", body: `lock job
client A: acquire; work $long until-lost; release`},
	{name: longWait, setting: i18n.New("B waits for longer than one TTL", "B 的等待超过了一个 TTL"),
		earlyOnly: true, checks: "mutual-exclusion no-lost-lease", body: `lock job
client A: acquire; work 8s until-lost; release
client B: at 100ms acquire; work 8s until-lost; release`},
	{name: twice, setting: i18n.New("A holds the lock a second time", "A 第二次持锁"),
		early: []story.Class{story.Pause}, earlyOnly: true, checks: "mutual-exclusion", body: `lock job
client A: acquire; work 3s; release; acquire; work 6s until-lost; work 6s until-lost; release
client B: at 17s try; release`},
	{name: overrun, setting: i18n.New("Two clients ask at once, and work for longer than a lease", "两个客户端同时加锁，而且工作时间都超过租约"),
		early: []story.Class{story.Delay}, earlyOnly: true, checks: "only-owner-releases", body: `lock job
client A: acquire; work 6s; work 6s; release
client B: acquire; work 6s; work 6s; release`},
	{name: "replicas", setting: i18n.New("Sentinels watch a primary and its replica", "哨兵监控着一主一从"),
		only: []string{"redis"}, early: []story.Class{story.Failover}, earlyOnly: true,
		params: "replicas=1 sentinels=3 down-after=1s", checks: "mutual-exclusion", body: `lock job
until 6s
client A: try; work $work; release
client B: at 2s try; release`},
}

func (t template) suits(reference string) bool {
	return slices.Contains(t.only, reference) || len(t.only) == 0 && reference != "redis/latch"
}

const (
	lockChecks = "mutual-exclusion only-owner-releases only-owner-renews eventual-release no-stale-write " +
		"no-orphan no-forgotten-waiter no-deadlock"
	semaphoreChecks = "at-most-permits no-lost-permit"
)

// usualParams returns the parameters of a reference's workloads. Work spans one renewal,
// long work a whole take-over, and the bound is far longer than the recovery from one fault.
func usualParams(reference string) string {
	const lease = "ttl=6s work=3s long=15s bound=30s"
	switch reference {
	case "consul": // its shortest TTL; a dead holder blocks the lock for twice that plus the lock-delay
		return "ttl=10s work=4s long=50s bound=90s"
	case "rowlock", "sessionlock":
		return "work=3s long=15s bound=30s"
	case "redis/fair": // a dead waiter keeps its place for several polls
		return lease + " poll=1s"
	case "redis/redlock": // nobody wakes a waiter
		return lease + " poll=1s nodes=3"
	case "redis/replicated":
		return lease + " replicas=1 lag=10ms"
	}
	return lease
}

// handOverBound returns how long a hand-over may take without faults. Waiters for a lock table,
// a record or Redlock have to poll, and a textbook lock or the caller's may choose to.
func (s Subject) handOverBound() string {
	if s.isLibrary() {
		return "10s" // more than the TTL: its interval is a setting, not a defect
	}
	if s.Own != "" || s.omissions().polls || slices.Contains([]string{"sqlite", "sqlite/record", "postgres", "redis/redlock", "etcd/cas"}, ReferenceOf(s.Kind)) {
		return "2s"
	}
	return "50ms"
}

// scenario returns the workload for the subject's kind.
func (t template) scenario(s Subject) (*script.Scenario, error) {
	ref := ReferenceOf(s.Kind)
	stores := script.Kinds[s.Kind].Stores
	if len(stores) == 0 {
		stores = script.Kinds[ref].Stores
	}
	checks, tokens := t.checks, ""
	switch {
	case ref == "redis/semaphore" && t.name != renewals:
		checks = semaphoreChecks
	case checks == "":
		checks = lockChecks
	}
	checks = strings.Join(slicex.Filter(strings.Fields(checks), s.canJudge), " ")
	if stores[0] == "redis" {
		tokens = "fencing=on"
	}
	params := slices.DeleteFunc(strings.Fields(usualParams(ref)), func(param string) bool {
		name, _, _ := strings.Cut(param, "=")
		return (name == "work" || name == "long") && !strings.Contains(t.body, "$"+name)
	})
	if s.omissions().polls && ref != "consul" { // which polls at delay-poll
		params = append(params, "poll=1s")
	}
	text := fmt.Sprintf("title What breaks this lock\nstore %s\nparam %s\ncheck %s\nvariant %s kind=%s %s\n%s\n",
		strings.Join(stores, " "), strings.Join(params, " "), checks, t.name, s.Kind,
		strings.NewReplacer("HANDOVER", s.handOverBound(), "TOKENS", tokens).Replace(t.params), t.body)
	if l := libraryOf(s.Settings); l != nil && l.TTL > 0 && t.name != fullLease { // which brings its own lease
		text = fitted(text, l.TTL)
	}
	return script.Parse(t.name, []byte(text))
}

// lengthOfTime matches one in a workload.
var lengthOfTime = regexp.MustCompile(`(bound=)?\b(\d+m?s)\b`)

// fitted adapts a workload, which is written for a TTL of 6 s, to another one. What lies within
// a lease never gets longer, which would only add polls, and a bound never gets shorter.
func fitted(workload string, ttl time.Duration) string {
	const written = 6 * time.Second
	return lengthOfTime.ReplaceAllStringFunc(workload, func(text string) string {
		parts := lengthOfTime.FindStringSubmatch(text)
		d := duration(nil, parts[2])
		if ttl > written && d < written || ttl < written && parts[1] != "" {
			return text
		}
		return parts[1] + trace.Instant(int64((d/time.Millisecond*ttl/written)*time.Millisecond))
	})
}
