package traceview

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
)

// A text with bars has several forms, longest first; see stepView.forms.

// What happens in a row.
var (
	clause         = i18n.New(", ", "，")
	listeners      = i18n.New("%[1]s listening|%[1]s", "%[1]s 个订阅者|%[1]s")
	variousKeys    = i18n.New("%[1]s (various)|%[1]s", "%[1]s（参数不同）|%[1]s")
	variousWatches = i18n.New("watch different nodes|various watches|watch", "监听不同的节点|各自监听")
	wasDeleted     = i18n.New("deleted", "已删除")
)

// The head of the lanes.
var (
	onlyHere     = i18n.New("%[1]s, but it does not count|%[1]s, not counted|%[1]s, ignored", "记着 %[1]s，但不算数|%[1]s，不算数")
	isPaused     = i18n.New("paused", "暂停中")
	isCrashed    = i18n.New("crashed", "已崩溃")
	isWoken      = i18n.New("woken", "被唤醒")
	isDone       = i18n.New("done", "已结束")
	manyWaiting  = i18n.New("%d waiting", "%d 个在等待")
	manyBusy     = i18n.New("%d busy", "%d 个在运行")
	lockFree     = i18n.New("the lock is free|lock is free|free", "锁空闲")
	ownsLock     = i18n.New("%[1]s owns the lock|%[1]s owns it|%[2]s owns it|%[2]s", "锁归 %[1]s|锁归 %[2]s")
	shareLock    = i18n.New("%[1]s share the lock|%[1]s share it|%[2]s share it|%[2]s", "%[1]s 共享锁|%[2]s 共享")
	locksOf      = i18n.New("locks owned by %[1]s|locks: %[1]s|%[2]s", "锁归 %[1]s|锁归 %[2]s")
	ownsMajority = i18n.New("%[1]s owns the lock (%[2]d of %[3]d)|%[1]s: %[2]d of %[3]d", "锁归 %[1]s（%[2]d/%[3]d）")
	noMajority   = i18n.New("nobody has a majority|no majority", "没有人过半数")
	countIs      = i18n.New("the count is %[1]d|count %[1]d", "计数为 %[1]d")
	timeLeft     = i18n.New("%[1]s left|%[1]s", "剩 %[1]s|%[1]s")
	largestToken = i18n.New("largest token %[1]d|token %[1]d", "最大令牌 %[1]d|令牌 %[1]d")
	keyOn        = i18n.New("%[1]s's key is on %[2]s", "%[2]s 上有 %[1]s 的键")
	withReply    = i18n.New(", reply: ", "，应答：")
)

// The panes.
var (
	ruleBroken = i18n.New("Rule broken: %s.", "违反规则：%s。")
	rulesTitle = i18n.New("rules so far", "规则（至此）")
	keyExpired = i18n.New("%s expired", "%s 已过期")
)
