package search

import (
	"cmp"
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

// advice says what to change in the caller's own lock. It is zero unless the run shows the mistake.
func (f *Finding) advice() i18n.Text {
	if f.Verdict != Defect || f.Story.Base.Lock == nil {
		return i18n.Text{}
	}
	r := f.remedy()
	lesson := r.onRedis
	if f.Story.Base.Lock.Store == "zookeeper" {
		lesson = cmp.Or(r.onZooKeeper, lesson)
	}
	if lesson == "" {
		return i18n.Text{}
	}
	return i18n.Sprintf("%v To learn more: lockstep play %v", "%v相关课程：lockstep play %v", r.text, lesson)
}

// Remedy says what to change in the lock. It is zero unless the run shows the mistake.
func (f *Finding) Remedy() i18n.Text { return f.remedy().text }

// remedy returns the first one that fits, or the zero value.
func (f *Finding) remedy() remedy {
	broken := f.Violation.Invariant
	for _, r := range remedies {
		fits := r.invariant == broken || r.invariant == stays && staysTaken(broken)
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

// ownRemoval returns the sending of the request by which the earlier of two believers has removed its
// own lock, or nil. late means that the request belongs to an earlier attempt or hold.
func (f *Finding) ownRemoval() (sent *trace.Event, late bool) {
	holder := f.run().earlierBeliever(f.Violation)
	freed := f.lastFreed()
	granted := f.run().grant(holder, f.Violation.Step)
	if freed == nil || granted == nil || freed.Step < granted.Step {
		return nil, false
	}
	if freed.Kind != trace.KindExec || freed.Peer != holder {
		return nil, false
	}
	sent = stage(f.Trace, freed, trace.KindSend)
	return sent, sent != nil && sent.Step < granted.Step
}

func removesOwnGrant(f *Finding) bool {
	sent, _ := f.ownRemoval()
	return sent != nil
}

func removesNextHold(f *Finding) bool {
	_, late := f.ownRemoval()
	return late
}

// removesOwnHold returns a test for a holder that removes its current lock during a call.
func removesOwnHold(c Call) func(*Finding) bool {
	return func(f *Finding) bool {
		sent, late := f.ownRemoval()
		return sent != nil && !late && f.run().latestCall(sent.Actor, sent.Step) == c
	}
}

// lastFreed returns the last event before the violation that leaves the lock without an owner, or nil.
func (f *Finding) lastFreed() *trace.Event {
	return lastEvent(f.Trace, f.Violation.Step, func(e *trace.Event) bool { return makesOwner(e, "") })
}

// removesBlindly reports whether a release or a clean-up removes the lock, rather than a take-over.
func removesBlindly(f *Finding) bool {
	e := f.Trace.Event(f.Violation.Step)
	return !makesOwner(e, e.Peer) && !under(story.ClientClock)(f)
}

// trustsLateReply reports whether a holder whose reply was late believes in a deadline that is too late.
func trustsLateReply(f *Finding) bool {
	world := f.Trace.At(f.Violation.Step)
	return slices.ContainsFunc(f.Story.Deviations, func(d story.Deviation) bool {
		a, known := world.Actor(d.Actor)
		if !known { // a group of clients
			return false
		}
		b, _ := a.Belief(f.run().lock())
		timed := b.Until != 0 || under(story.Partition)(f)
		return d.Class == story.Delay && d.Reply && timed && f.Reason != neverReported && d.Actor == f.faultyClient()
	})
}

// passesFence reports whether a resource that checks tokens has accepted the stale write's.
func passesFence(f *Finding) bool {
	return f.run().fenced() && writesToken(f.Trace.Event(f.Violation.Step))
}

// reusesOwnerID reports whether the client that touches another's lock has stored the same value earlier.
func reusesOwnerID(f *Finding) bool {
	current, _ := f.keyAt(f.Violation.Step - 1)
	intruder := f.Trace.Event(f.Violation.Step).Peer
	return lastEvent(f.Trace, f.Violation.Step-1, func(e *trace.Event) bool {
		key, changed := lockKey(e, f.run().lock())
		return changed && makesOwner(e, intruder) && key.Session == "" && key.Value == current.Value
	}) != nil
}

func missesAnswer(f *Finding) bool { return f.run().unansweredWrite(f.Violation) != nil }

// missesWakeUp reports whether a waiter relies on notifications, and a deviation has cost it one.
func missesWakeUp(f *Finding) bool {
	listens := firstEvent(f.Trace, func(e *trace.Event) bool { return len(e.Watches) > 0 }) != nil
	waiter := f.faultyClient()
	asked := lastEvent(f.Trace, f.Violation.Step, func(e *trace.Event) bool {
		return e.Kind == trace.KindSend && e.Actor == waiter && concerns(e, f.run().lock())
	})
	silent := asked != nil && time.Duration(f.Violation.At-asked.At) > scaleOf(f.Story.Base).bound/2
	return (listens || silent && ownerWaits(f)) && len(f.Story.Deviations) > 0
}

// hasLeft reports whether the lock's owner lives, and has ended its attempt or its hold.
func hasLeft(f *Finding) bool { return !ownerWaits(f) && !under(story.Crash)(f) }

// lastKey returns the state of the lock's key at the violation, and the event that has set it, or nil.
func (f *Finding) lastKey() (key trace.KeyChange, set *trace.Event) { return f.keyAt(f.Violation.Step) }

func (f *Finding) keyAt(step int) (key trace.KeyChange, set *trace.Event) {
	set = lastEvent(f.Trace, step, func(e *trace.Event) (changed bool) {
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
	owner, owned := w.Actor(w.Truth[f.Story.Base.Scenario.Lock()].Owner)
	return owned && owner.Asks != "" && f.left == nil
}

var remedies = []remedy{
	{"only-owner-releases", both(removesBlindly, reusesOwnerID), "redis/03", "", randomID},
	{"only-owner-renews", reusesOwnerID, "redis/06", "", randomID},
	{"only-owner-releases", removesBlindly, "redis/03", "", i18n.New(
		"Whatever removes the lock should check its owner in the same step on the server, by an id that no other client has.",
		"删除锁之前要校验持有者的唯一标识，而且校验和删除必须在服务端原子执行。")},
	{"only-owner-renews", nil, "redis/06", "", i18n.New(
		"A renewal should check the owner in the same step on the server, and stop at the release.", "校验持有者和续期必须在服务端原子执行，释放锁时要停止续期。")},
	{"mutual-exclusion", because(notGranted), "redis/25", "zookeeper/04", i18n.New(
		"An acquire should report success only after the store has granted the lock. A refusal, an error and a timeout all mean no.",
		"只有锁服务确认了，加锁才能返回成功。被拒绝、报错和超时都要按没拿到锁处理。")},
	{"mutual-exclusion", removesNextHold, "redis/03", "", i18n.New(
		"The holder's own earlier request has removed its new lock. A release should compare an owner value that is new for each hold.",
		"持有者之前发出的请求误删了自己新加的锁。释放时要校验唯一标识，而且每次加锁都要换一个标识。")},
	{"mutual-exclusion", removesOwnHold(Hold), "redis/23", "zookeeper/05", i18n.New(
		"The holder removes its own lock, and goes on working. It should keep the lock, or stop the work first.",
		"持有者删掉了自己的锁，业务却还在执行。要么继续持锁，要么先中止业务再删锁。")},
	{"mutual-exclusion", removesOwnHold(Release), "redis/08", "", i18n.New(
		"If a holder takes the lock twice, only its last release should remove it.", "重入之后，只有最后一次释放才能删锁。")},
	{"mutual-exclusion", because(notRenewed), "redis/23", "zookeeper/05", i18n.New(
		"Each hold should start its renewals afresh, however the last call has ended.", "不管上一次调用结果如何，每次加锁成功都要重新启动续期。")},
	{"mutual-exclusion", because(ignoredAnswer), "redis/06", "zookeeper/05", i18n.New(
		"A renewal that does not find the holder's own grant should tell the holder at once.", "续期时发现锁已经不是自己的，要立即通知持有者。")},
	{"mutual-exclusion", fallsSilent, "redis/23", "zookeeper/05", i18n.New(
		"Whatever has failed before, a holder should go on renewing, or stop believing.", "不管之前出过什么错，持有者要么继续续期，要么按锁已丢失处理。")},
	{"mutual-exclusion", under(story.ClientClock), "database/03", "", i18n.New(
		"Only the store's clock should end a lease, never a client's time of day.", "锁是否过期要以锁服务的时钟为准，不能依赖客户端的系统时间。")},
	{"mutual-exclusion", both(inCall(Hold), trustsLateReply), "redis/24", "zookeeper/05", i18n.New(
		"A lease should count from when its request was sent, and the warning should not wait for a reply.", "过期时间要从发出请求时算起，丢锁通知也不能等响应回来才发。")},
	{"mutual-exclusion", both(because(warnedLate), under(story.Partition)), "redis/23", "zookeeper/05", i18n.New(
		"A holder that cannot reach the store should give up by its own clock, before its lease ends.", "持有者连不上锁服务时，要靠本地计时，在锁过期之前主动放弃。")},
	{"mutual-exclusion", because(warnedLate), "redis/05", "", i18n.New(
		"A renewal, or else the warning, should come well before the lease ends.", "续期要在锁过期之前留足余量；续不上时，丢锁通知也要提前发出。")},
	{"no-false-renewal", nil, "redis/06", "zookeeper/05", i18n.New(
		"A holder should move its deadline only if the store has confirmed the renewal.", "锁服务确认续期成功后，持有者才能延长本地记录的过期时间。")},
	{"tokens-grow", nil, "fencing/01", "", countOnServer},
	{"no-stale-write", passesFence, "fencing/01", "", countOnServer},
	{stays, leaseTooLong, "redis/06", "", i18n.New(
		"A request has made the lease far longer than the TTL. Check its unit, and that it sets the time rather than adds to it.",
		"有个请求设置的过期时间远大于 TTL。请检查时间单位，并确认是重置过期时间，而不是累加。")},
	{stays, neverExpires, "redis/01", "zookeeper/01", i18n.New(
		"The key has no expiry. Every request that writes the lock should also make it end.",
		"这个 key 没有过期时间。凡是写入锁的请求，都要同时设置过期时间。")},
	{stays, both(hasLeft, stillRenewed), "redis/07", "", i18n.New(
		"Renewal should stop after every release and every failed attempt, however the call has ended.",
		"只要调用过释放，或者加锁失败，就要停止续期，无论调用成功还是出错。")},
	{"no-orphan", both(inCall(Acquire), missesAnswer), "redis/26", "zookeeper/06", i18n.New(
		"After a lost answer, a client should ask the store what its request has done.",
		"响应丢失时，请求可能已经生效，所以要向锁服务查询结果。")},
	{"no-orphan", both(ownerWaits, missesWakeUp), "redis/20", "zookeeper/07", lookAgain},
	{stays, both(inCall(Acquire), hasLeft), "redis/26", "zookeeper/12", i18n.New(
		"A failed attempt should stop asking for the lock. It should remove what it wrote, and retry if the removal fails.",
		"加锁失败后不要再抢锁，并清理可能已经写入的记录；清理失败就重试。")},
	{stays, both(inCall(Release), hasLeft), "redis/07", "zookeeper/12", i18n.New(
		"A release should leave nothing in the store, and try again if its request fails.",
		"释放锁要把锁服务里的记录清理干净，请求失败就重试。")},
	{"no-forgotten-waiter", missesWakeUp, "redis/20", "zookeeper/07", lookAgain},
}

var randomID = i18n.New(
	"Both clients have stored the same value. Store a new random id each time, and check it on the server.",
	"两个客户端写入了相同的 value。每次加锁都要生成新的随机 id，并在服务端校验。")

var countOnServer = i18n.New(
	"The store should give the token in the same step as the lock, from a counter that is never deleted and never expires.",
	"token 要由锁服务在加锁时原子生成，所用的计数器不能删除，也不能过期。")

var lookAgain = i18n.New("A waiter should look again once it has begun to listen, and after every broken connection.",
	"注册监听之后，以及每次连接中断之后，等待者都要重新检查锁的状态。")
