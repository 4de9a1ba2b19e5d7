package search

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/story"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// explanation adds the few events that lead to a violation and, for a defect of the
// caller's own lock, what to change.
func (p *page) explanation(f *Finding) {
	for _, m := range f.moments() {
		if m.repeats > 0 {
			m.text = i18n.Sprintf("%v (and %v more like it)", "%v（另有 %v 次类似请求）", m.text, m.repeats)
		}
		p.hang("  ", 4, m.text)
	}
	p.gap()
	if r := f.remedy(); r.invariant != "" && f.Verdict == Defect && f.Story.Base.Lock != nil {
		lesson := r.onRedis
		if f.Story.Base.Lock.Store == "zookeeper" {
			lesson = cmp.Or(r.onZooKeeper, lesson)
		}
		p.line(0, i18n.Sprintf("%v The lesson on this: lockstep play %v", "%v相关课程：lockstep play %v", r.text, lesson))
		p.gap()
	}
}

// moment is a line of an explanation.
type moment struct {
	at      int64
	text    i18n.Text
	repeats int
}

// maxMoments keeps an explanation on the first screen.
const maxMoments = 8

// moments returns the last faults, expiries, lines of a driver's log and requests about the lock, up to
// the violation. Within one step of a client, a request that changes no owner counts as a repeat.
func (f *Finding) moments() (out []moment) {
	lock := f.Story.Base.Scenario.Lock()
	first := map[string]map[string]int{} // the place in out, by client and request
	for step := 1; step <= f.Violation.Step; step++ {
		e := f.Trace.Event(step)
		matters := len(e.Truths)+len(e.Violations) > 0
		switch request := e.Sent().Name; {
		case e.Kind == trace.KindCall:
			first[e.Actor] = map[string]int{}
			continue
		case e.Kind == trace.KindFault, e.Fact.ID() == "logs", matters:
		case e.Kind != trace.KindExec, !strings.Contains(e.Text, lock), first[e.Peer] == nil:
			continue
		case first[e.Peer][request] > 0:
			out[first[e.Peer][request]-1].repeats++
			continue
		default:
			first[e.Peer][request] = len(out) + 1
		}
		out = append(out, moment{at: e.At, text: describe(e)})
	}
	if e := f.missingRequest(); e != nil {
		text := i18n.Sprintf("at %v, %v sends nothing; without the fault, it sends %v", "%v 时，%v 什么也没发；没有故障时它会发出 %v",
			time.Duration(e.At), e.Actor, e.Sent().Name)
		out = append(out, moment{at: e.At, text: text})
		slices.SortStableFunc(out, func(a, b moment) int { return cmp.Compare(a.at, b.at) })
	}
	return out[max(0, len(out)-maxMoments):]
}

// missingRequest returns the request with which the holder that the fault has struck would have
// broken its silence before the violation, or nil.
func (f *Finding) missingRequest() *trace.Event {
	if f.usual == nil || len(f.Story.Deviations) != 1 {
		return nil
	}
	holder, before := f.Story.Deviations[0].Actor, f.Trace.At(f.Violation.Step-1)
	if a, _ := before.Actor(holder); len(a.Beliefs) == 0 || a.State == trace.StatePaused {
		return nil
	}
	sends := func(e *trace.Event) bool {
		return e.Kind == trace.KindSend && e.Actor == holder && e.At < f.Violation.At
	}
	var last int64
	for e := range events(f.Trace) {
		if sends(e) {
			last = e.At
		}
	}
	return firstEvent(f.usual, func(e *trace.Event) bool { return sends(e) && e.At > last+int64(100*time.Millisecond) })
}

// remedy says what a lock should have done, and names the lessons that show it.
type remedy struct {
	invariant            string
	when                 func(*Finding) bool // nil means always
	onRedis, onZooKeeper string              // the first serves the other stores too
	text                 i18n.Text
}

// remedy returns the first one that fits, or the zero value.
func (f *Finding) remedy() remedy {
	return slicex.Find(remedies, func(r remedy) bool { return r.invariant == f.Violation.Invariant && (r.when == nil || r.when(f)) })
}

// under returns a test for a story that has a fault of the class.
func under(class story.Class) func(*Finding) bool {
	return func(f *Finding) bool { return slices.Contains(classesOf(f.Story), class) }
}

func fallsSilent(f *Finding) bool {
	return f.missingRequest() != nil && (under(story.Break)(f) || under(story.Pause)(f))
}

func ownerWaits(f *Finding) bool {
	w := f.Trace.At(f.Violation.Step - 1)
	owner, _ := w.Actor(w.Truth[f.Story.Base.Scenario.Lock()].Owner)
	return owner.Asks != ""
}

var remedies = []remedy{
	{"only-owner-releases", nil, "redis/03", "", i18n.New(
		"Whatever removes the lock should check its owner in the same step on the server.", "删除锁的请求应当在服务器上的同一步里检查锁的所有者。")},
	{"only-owner-renews", nil, "redis/06", "", i18n.New(
		"A renewal should check the owner in the same step on the server, and stop at the release.", "续期应当在服务器上的同一步里检查所有者，并在释放时停止。")},
	{"mutual-exclusion", func(f *Finding) bool { return f.untold == neverTold }, "redis/06", "zookeeper/05", i18n.New(
		"A renewal that does not find the holder's own grant should tell the holder at once.", "续期时如果找不到持有者自己的锁，应当立即通知持有者。")},
	{"mutual-exclusion", fallsSilent, "redis/23", "zookeeper/05", i18n.New(
		"Whatever has failed before, a holder should go on renewing, or stop believing.", "无论之前出过什么错，持有者都应当继续续期，否则就不该再认为自己持锁。")},
	{"mutual-exclusion", under(story.ClientClock), "database/03", "", i18n.New(
		"Only the store's clock should end a lease, never a client's time of day.", "租约只应由存储的时钟来结束，不能依赖客户端的墙上时间。")},
	{"mutual-exclusion", under(story.Partition), "redis/23", "zookeeper/05", i18n.New(
		"A holder that cannot reach the store should give up by its own clock, before its lease ends.", "连不上存储的持有者应当按自己的时钟，在租约到期之前放弃。")},
	{"mutual-exclusion", under(story.Delay), "redis/24", "zookeeper/05", i18n.New(
		"A late message should change nothing: count a lease from when its request was sent, and check the owner in each write.",
		"迟到的消息不应造成影响：租约要从发出请求时算起，每次写入都要检查所有者。")},
	{"mutual-exclusion", nil, "redis/15", "zookeeper/04", i18n.New(
		"A client should believe only what the store has granted to it alone, and only while that lasts.", "客户端只应相信存储单独授予它的锁，而且只在授予有效期间相信。")},
	{"no-lost-lease", nil, "redis/24", "", i18n.New(
		"A lease should count from the attempt that won it, and be renewed in time.", "租约应当从成功的那次尝试算起，并及时续期。")},
	{"eventual-release", under(story.Crash), "redis/01", "zookeeper/01", i18n.New(
		"The request that takes the lock should also make it end.", "加锁的请求本身就应当让锁能够到期。")},
	{"eventual-release", nil, "redis/07", "zookeeper/12", leftBehind},
	{"no-orphan", func(f *Finding) bool { return ownerWaits(f) && !under(story.Break)(f) }, "redis/20", "zookeeper/07", lookAgain},
	{"no-orphan", ownerWaits, "redis/26", "zookeeper/06", i18n.New(
		"A waiter should find out that the lock is its own: after a lost answer, ask what the request has done.",
		"等待者应当能发现锁已归自己：应答丢失之后，要查明请求的结果。")},
	{"no-orphan", nil, "redis/07", "zookeeper/12", leftBehind},
	{"no-forgotten-waiter", nil, "redis/20", "zookeeper/07", lookAgain},
	{"no-stale-write", nil, "fencing/03", "", i18n.New(
		"Each grant should have a larger token than all before it.", "每次授予的令牌都应当大于之前所有的令牌。")},
}

var leftBehind = i18n.New("After a failed attempt or a release, nothing should keep the lock alive: stop renewing, and retry the clean-up.",
	"尝试失败或释放之后，不应再有任何东西维持这把锁：要停止续期，并重试清理。")

var lookAgain = i18n.New("A waiter should look again once it has begun to listen, and after every broken connection.",
	"等待者开始监听之后，以及每次连接中断之后，都应当再检查一次。")
