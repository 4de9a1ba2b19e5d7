package search

import (
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/story"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// remedy says what a lock should have done, and names the lessons that show it.
type remedy struct {
	invariant            string
	when                 func(*Finding) bool // nil means always
	onRedis, onZooKeeper string              // the first serves the other stores too
	text                 i18n.Text
}

// remedy returns the first one that fits, or the zero value.
func (f *Finding) remedy() remedy {
	broken := f.Violation.Invariant
	for _, r := range remedies {
		fits := r.invariant == broken || r.invariant == stays && (broken == "no-orphan" || broken == "eventual-release")
		if fits && (r.when == nil || r.when(f)) {
			return r
		}
	}
	return remedy{}
}

// stays stands for both invariants that a lock breaks by staying taken.
const stays = "no-orphan or eventual-release"

// under returns a test for a story that has a fault of the class.
func under(class story.Class) func(*Finding) bool {
	return func(f *Finding) bool { return slices.Contains(classesOf(f.Story), class) }
}

func fallsSilent(f *Finding) bool {
	return f.Name.Call == Hold && f.missingRequest() != nil && !under(story.Delay)(f) && !under(story.Partition)(f)
}

func because(r Reason) func(*Finding) bool { return func(f *Finding) bool { return f.Reason == r } }
func inCall(c Call) func(*Finding) bool    { return func(f *Finding) bool { return f.Name.Call == c } }

func both(a, b func(*Finding) bool) func(*Finding) bool {
	return func(f *Finding) bool { return a(f) && b(f) }
}

// removesOwnGrant reports whether the earlier of two believers has lost the lock by its own request.
func removesOwnGrant(f *Finding) bool {
	holder := f.run().earlierBeliever(f.Violation)
	freed := lastEvent(f.Trace, f.Violation.Step, func(e *trace.Event) bool { return makesOwner(e, "") })
	granted := f.run().grant(holder, f.Violation.Step)
	if freed == nil || granted == nil {
		return false
	}
	return freed.Step > granted.Step && freed.Kind == trace.KindExec && freed.Peer == holder
}

// lastKey returns the state of the lock's key at the violation, and the event that has set it, or nil.
func (f *Finding) lastKey() (key trace.KeyChange, set *trace.Event) {
	set = lastEvent(f.Trace, f.Violation.Step, func(e *trace.Event) (changed bool) {
		key, changed = lockKey(e, f.run().lock())
		return changed
	})
	return key, set
}

func leaseTooLong(f *Finding) bool {
	key, _ := f.lastKey()
	return !probed(f.Story.Base).endless && time.Duration(key.TTL) > 2*scaleOf(f.Story.Base).ttl
}

func neverExpires(f *Finding) bool {
	key, set := f.lastKey()
	return set != nil && key.Expires == 0 && key.Session == ""
}

// stillRenewed reports whether the key of a lock that has long been idle has a fresh lease.
func stillRenewed(f *Finding) bool {
	if f.left != nil {
		return f.left.renewed()
	}
	key, set := f.lastKey()
	return key.Expires != 0 && time.Duration(f.Violation.At-set.At) < scaleOf(f.Story.Base).ttl
}

func ownerWaits(f *Finding) bool {
	w := f.Trace.At(f.Violation.Step - 1)
	owner, _ := w.Actor(w.Truth[f.Story.Base.Scenario.Lock()].Owner)
	return owner.Asks != "" && f.left == nil
}

var remedies = []remedy{
	{"only-owner-releases", nil, "redis/03", "", i18n.New(
		"Whatever removes the lock should check its owner in the same step on the server.", "删除锁的请求应当在服务器上的同一步里检查锁的所有者。")},
	{"only-owner-renews", nil, "redis/06", "", i18n.New(
		"A renewal should check the owner in the same step on the server, and stop at the release.", "续期应当在服务器上的同一步里检查所有者，并在释放时停止。")},
	{"mutual-exclusion", because(notGranted), "redis/25", "zookeeper/04", i18n.New(
		"An acquire should report success only after the store has granted the lock. A refusal, an error and a timeout all mean no.",
		"只有存储授予了锁，加锁才能报告成功。被拒绝、出错和超时都意味着没拿到锁。")},
	{"mutual-exclusion", removesOwnGrant, "redis/03", "", i18n.New(
		"The holder's own request has removed its lock. Only a release should do that, and only to its own hold: give each hold a new owner value.",
		"持有者自己的请求删掉了它的锁。只有释放才可以删锁，而且只能删对应的那一次持锁：每次加锁都应使用新的所有者标识。")},
	{"mutual-exclusion", because(notRenewed), "redis/23", "zookeeper/05", i18n.New(
		"Each hold should start its renewals afresh, however the last call has ended.", "无论上一次调用如何结束，每次持锁都应当重新启动续期。")},
	{"mutual-exclusion", because(neverTold), "redis/06", "zookeeper/05", i18n.New(
		"A renewal that does not find the holder's own grant should tell the holder at once.", "续期时如果找不到持有者自己的锁，应当立即通知持有者。")},
	{"mutual-exclusion", fallsSilent, "redis/23", "zookeeper/05", i18n.New(
		"Whatever has failed before, a holder should go on renewing, or stop believing.", "无论之前出过什么错，持有者都应当继续续期，否则就不该再认为自己持锁。")},
	{"mutual-exclusion", under(story.ClientClock), "database/03", "", i18n.New(
		"Only the store's clock should end a lease, never a client's time of day.", "租约只应由存储的时钟来结束，不能依赖客户端的墙上时间。")},
	{"mutual-exclusion", both(under(story.Delay), under(story.Partition)), "redis/24", "zookeeper/05", i18n.New(
		"A lease should count from when its request was sent, not from the reply.", "租约应当从发出请求时算起，而不是从收到应答时算起。")},
	{"mutual-exclusion", both(inCall(Hold), under(story.Partition)), "redis/23", "zookeeper/05", i18n.New(
		"A holder that cannot reach the store should give up by its own clock, before its lease ends.", "连不上存储的持有者应当按自己的时钟，在租约到期之前放弃。")},
	{"mutual-exclusion", because(toldLate), "redis/05", "", i18n.New(
		"A renewal, or else the warning, should come well before the lease ends.", "续期应当远早于租约到期；不续期的话，警告也应如此。")},
	{"mutual-exclusion", under(story.Delay), "redis/24", "zookeeper/05", i18n.New(
		"A late message should change nothing: count a lease from when its request was sent, and check the owner in each write.",
		"迟到的消息不应造成影响：租约要从发出请求时算起，每次写入都要检查所有者。")},
	{"mutual-exclusion", nil, "redis/15", "zookeeper/04", i18n.New(
		"A client should believe only what the store has granted to it alone, and only while that lasts.", "客户端只应相信存储单独授予它的锁，而且只在授予有效期间相信。")},
	{"no-false-renewal", nil, "redis/06", "zookeeper/05", i18n.New(
		"A holder should move its deadline only if the store has confirmed the renewal.", "只有存储确认了续期，持有者才可以推迟自己的截止时间。")},
	{"no-lost-lease", nil, "redis/24", "", i18n.New(
		"A lease should count from the attempt that won it, and be renewed in time.", "租约应当从成功的那次尝试算起，并及时续期。")},
	{stays, leaseTooLong, "redis/06", "", i18n.New(
		"A request has made the lease far longer than the TTL. Check its unit, and that it sets the time rather than adds to it.",
		"有个请求把租约设得远远长于 TTL。请检查时间单位，并确认它是重设时长而不是累加。")},
	{stays, neverExpires, "redis/01", "zookeeper/01", i18n.New(
		"The key has no expiry. Every request that writes the lock should also make it end.",
		"这个键没有过期时间。每个写入锁的请求都应当同时让它能够到期。")},
	{stays, stillRenewed, "redis/07", "", i18n.New(
		"Renewal should stop after every release and every failed attempt, however the call has ended.",
		"每次释放或加锁失败之后都应当停止续期，无论调用以何种方式结束。")},
	{"eventual-release", inCall(Hold), "redis/01", "zookeeper/01", i18n.New(
		"The request that takes the lock should also make it end.", "加锁的请求本身就应当让锁能够到期。")},
	{"no-orphan", func(f *Finding) bool { return ownerWaits(f) && !under(story.Break)(f) }, "redis/20", "zookeeper/07", lookAgain},
	{"no-orphan", ownerWaits, "redis/26", "zookeeper/06", i18n.New(
		"A waiter should find out that the lock is its own: after a lost answer, ask what the request has done.",
		"等待者应当能发现锁已归自己：应答丢失之后，要查明请求的结果。")},
	{stays, inCall(Acquire), "redis/26", "zookeeper/12", i18n.New(
		"An attempt that fails should stop retrying, and take back whatever its requests may have written.",
		"加锁失败时应当停止重试，并撤销它的请求可能已经写入的内容。")},
	{stays, inCall(Release), "redis/07", "zookeeper/12", i18n.New(
		"A release should leave nothing in the store, and try again if its request fails.",
		"释放之后存储里不应留下任何东西；请求失败时要重试。")},
	{"no-forgotten-waiter", nil, "redis/20", "zookeeper/07", lookAgain},
	{"no-stale-write", nil, "fencing/03", "", i18n.New(
		"Each grant should have a larger token than all before it.", "每次授予的令牌都应当大于之前所有的令牌。")},
}

var lookAgain = i18n.New("A waiter should look again once it has begun to listen, and after every broken connection.",
	"等待者开始监听之后，以及每次连接中断之后，都应当再检查一次。")
