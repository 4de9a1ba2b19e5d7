package traceview

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
)

// A text with bars has several forms, longest first; see stepView.forms.

// Punctuation and names.
var (
	clause     = i18n.New(", ", "，")
	possessive = i18n.New("'s ", " 的")
	theLock    = i18n.New("the lock", "锁")
	readLock   = i18n.New("a read lock", "读锁")
	writeLock  = i18n.New("the write lock", "写锁")
)

// actionTexts word the start of an action, by verb. Each takes the action's object.
var actionTexts = map[string]i18n.Text{
	"acquire":    i18n.New("asks for %s|asks", "请求获取 %s|请求"),
	"try":        i18n.New("tries to get %s|tries once|tries", "尝试获取 %s|尝试"),
	"release":    i18n.New("releases %s|releases", "释放 %s|释放"),
	"renew":      i18n.New("renews %s|renews", "为 %s 续期|续期"),
	"work":       i18n.New("works for %[1]s|works %[1]s|works", "开始工作，需要 %[1]s|工作 %[1]s|工作"),
	"read":       i18n.New("reads %s|reads", "读取 %s|读取"),
	"write":      i18n.New("writes %s|writes", "写入 %s|写入"),
	"take":       i18n.New("tries to take one from %s|takes one", "准备从 %s 扣减一个|扣减"),
	"buy":        i18n.New("wants to buy one %[1]s|wants one %[1]s|buys", "要购买一件 %[1]s|购买 %[1]s|购买"),
	"await":      i18n.New("waits for the latch|waits", "等待闩锁打开|等待"),
	"count-down": i18n.New("counts the latch down|counts down", "把闩锁的计数减一|计数减一"),
	"fail":       i18n.New("fails and forgets the lock|fails", "工作失败，忘了释放锁|失败"),
	"exit":       i18n.New("exits", "退出"),
	"crash":      i18n.New("crashes", "崩溃"),
}

// What happens in a row.
var (
	starts         = i18n.New("starts “%s”", "开始执行 %s")
	finishes       = i18n.New("finishes “%[1]s”|%[1]s: ok|ok", "完成 %[1]s|完成")
	has            = i18n.New("has %s|has it", "持有 %s|持有")
	hasReleased    = i18n.New("has released %s|released", "已释放 %s|已释放")
	wasRefused     = i18n.New("was refused|refused", "被拒绝")
	notHeld        = i18n.New("learns that it no longer had the lock|had lost the lock|had lost it|not held", "得知锁已不属于自己|锁已丢失")
	workDone       = i18n.New("finishes its work|work done", "做完工作")
	leaseExpired   = i18n.New("lease expired|expired", "租约已过期|已过期")
	leaseLost      = i18n.New("lease is lost|lease lost", "租约已丢失|已丢失")
	keyExpires     = i18n.New("the key expires|key expires|expires", "键过期")
	listeners      = i18n.New("%[1]s listening|%[1]s", "%[1]s 个订阅者|%[1]s")
	variousKeys    = i18n.New("%[1]s (various)|%[1]s", "%[1]s（参数不同）|%[1]s")
	variousWatches = i18n.New("watch different nodes|various watches|watch", "监听不同的节点|各自监听")
	wasDeleted     = i18n.New("deleted", "已删除")
)

// The head of the lanes.
var (
	thinksItHas    = i18n.New("thinks it has the lock|thinks it has it|is mistaken|mistaken", "以为自己持有锁|以为持有锁|误判")
	worksUnleased  = i18n.New("works without a lease|works, no lease|no lease", "没有租约，仍在工作|无租约仍工作|无租约")
	pausedWithLock = i18n.New("has the lock, paused|has it, paused|paused", "持有锁，已暂停|已暂停")
	hasAndAsks     = i18n.New("has a lock, asks again|has it, asks|has it", "持有锁，再次请求|持有锁")
	reliesOn       = i18n.New("still relies on %[1]s|relies on %[1]s|has %[1]s", "以为 %[1]s 仍有效|依赖 %[1]s")
	onlyHere       = i18n.New("%[1]s, but it does not count|%[1]s, not counted|%[1]s, ignored", "记着 %[1]s，但不算数|%[1]s，不算数")
	isPaused       = i18n.New("paused", "已暂停")
	isCrashed      = i18n.New("crashed", "已崩溃")
	isReleasing    = i18n.New("releasing", "正在释放")
	isWaiting      = i18n.New("waiting", "等待中")
	isAsking       = i18n.New("asking", "正在请求")
	isWorking      = i18n.New("working", "工作中")
	isWoken        = i18n.New("woken", "被唤醒")
	isDone         = i18n.New("done", "已完成")
	waitsFor       = i18n.New("waits for %[1]s|wants %[1]s|waiting", "等待 %[1]s|等待中")
	holdsRows      = i18n.New("holds %[1]s|%[1]s|locks: %[2]d", "持有 %[1]s|持有 %[2]d 把锁")
	manyWaiting    = i18n.New("%d waiting", "%d 个在等待")
	manyBusy       = i18n.New("%d busy", "%d 个在运行")
	lockFree       = i18n.New("the lock is free|lock is free|free", "锁空闲")
	ownsLock       = i18n.New("%[1]s owns the lock|%[1]s owns it|%[2]s owns it|%[2]s", "锁归 %[1]s|锁归 %[2]s")
	shareLock      = i18n.New("%[1]s share the lock|%[1]s share it|%[2]s share it|%[2]s", "%[1]s 共享锁|%[2]s 共享")
	locksOf        = i18n.New("locks owned by %[1]s|locks: %[1]s|%[2]s", "锁归 %[1]s|锁归 %[2]s")
	ownsMajority   = i18n.New("%[1]s owns the lock (%[2]d of %[3]d)|%[1]s: %[2]d of %[3]d", "锁归 %[1]s（%[2]d/%[3]d）")
	noMajority     = i18n.New("nobody has a majority|no majority", "没有人过半数")
	countIs        = i18n.New("the count is %[1]d|count %[1]d", "计数为 %[1]d")
	timeLeft       = i18n.New("%[1]s left|%[1]s", "剩 %[1]s|%[1]s")
	largestToken   = i18n.New("largest token %[1]d|token %[1]d", "最大令牌 %[1]d|令牌 %[1]d")
	keyOn          = i18n.New("%[1]s's key is on %[2]s", "%[2]s 上有 %[1]s 的键")
	withReply      = i18n.New(", reply: ", "，应答：")
)

// The panes.
var (
	ruleBroken = i18n.New("Rule broken: %s.", "违反规则：%s。")
	rulesTitle = i18n.New("rules so far", "规则（至此）")
	keyExpired = i18n.New("%s expired", "%s 已过期")
)
