package judge

import (
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
)

// check is a run, and the complaint if its expectation fails. Invariants
// alone would accept a lock that does nothing.
type check struct {
	clients, expect string
	complaint       i18n.Text
	inputs          inputs // replace the task's, unless they are zero
}

const alone = "client A: try; work 5s until-lost; release"

var basics = []check{
	{alone, "A.try = ok",
		i18n.New("A asks for a free lock and does not get it.", "锁明明空着，A 却没有拿到。"), inputs{}},
	{alone, "owner at 500ms = A",
		i18n.New("TryLock succeeds, but the store shows no owner. Keep the lock where README.md says.",
			"TryLock 返回成功，存储里却没有持有者。请把锁存放在 README.md 指定的位置。"), inputs{}},
	{alone, "A.work = ok",
		i18n.New("The lease is too short: with a TTL of 6 s, A cannot finish 5 s of work.", "租约太短：TTL 为 6 秒，A 却做不完 5 秒的工作。"), inputs{}},
	{alone, "owner at 5500ms = none",
		i18n.New("A calls Unlock, but the lock stays taken.", "A 调用了 Unlock，锁却仍被占着。"), inputs{}},
	{inTurn, "owner at 5s = B",
		i18n.New("A releases the lock, but B does not get it.", "A 释放了锁，B 却没有拿到。"), inputs{}},
	{"client A: acquire; work 8s; release\nclient B: at 100ms acquire; work 3s; release", "B.acquire = ok",
		i18n.New("A works for longer than the TTL, and B never gets the lock.", "A 的工作时间超过了 TTL，B 始终没有拿到锁。"), inputs{}},
	{alone + "\nclient B: at 100ms try on=order:420; release on=order:420", "B.try = ok",
		i18n.New("A holds the lock of order 42, which keeps B from locking order 420.", "A 锁住的是订单 42，B 却因此锁不了订单 420。"), inputs{}},
	{"client A: try on=order:420; work 3s; release on=order:420\nclient B: at 100ms try on=order:420; release on=order:420", "B.try = not-acquired",
		i18n.New("B is not refused although A has asked for order 420 first.", "A 先申请了订单 420 的锁，B 却没有被拒绝。"), inputs{}},
}

var (
	renews = check{"client A: acquire; work 15s until-lost; release\nclient B: at 100ms acquire; release", "A.work = ok",
		i18n.New("A loses the lock during 15 s of work. Extend must renew the lease.", "A 在 15 秒的工作中丢了锁。Extend 必须为租约续期。"), inputs{}}
	fences = check{inTurn, "B.token > 1",
		i18n.New("Token must return a positive number that grows with each grant.", "Token 必须返回正数，而且每次加锁都比上一次大。"), inputs{}}
	fair = check{`client A: acquire; work 2300ms; release
client B: at 100ms acquire; work 3s; release
client C: at 600ms acquire; work 3s; release`, "owner at 4s = B",
		i18n.New("B has waited longer than C, but is not next to get the lock.", "B 比 C 等得久，下一个拿到锁的却不是 B。"), inputs{}}
)

// leaseDetails checks what the tasks on a plain Redis lease ask for beside their defects.
var leaseDetails = []check{
	{"client A: try; work 5s; release\nfault crash A at 100ms", "owner at 6200ms = none",
		i18n.New("A dies, and its lock outlasts the TTL of 6 s.", "A 崩溃后，它的锁过了 6 秒的 TTL 还没有过期。"), inputs{}},
	{"client A: try; work 5s; release\nfault crash A at 100ms", "owner at 2200ms = none",
		i18n.New("With m.TTL set to 2 s, the lock lasts longer than that.", "m.TTL 改为 2 秒后，锁却不止保留 2 秒。"), inputs{ttl: 2 * time.Second}},
	{"client A: at 100ms try\nfault kill redis at 50ms", "A.try = unknown",
		i18n.New("Redis is down, and TryLock reports that somebody holds the lock. Return the error itself.",
			"Redis 已经宕机，TryLock 却报告锁被别人持有。请返回错误本身。"), inputs{strict: true}},
	{alone + "\nclient B: at 100ms try", "B.try = not-acquired",
		i18n.New("A holds the lock, and B's TryLock does not return lock.ErrHeld.", "锁在 A 手里，B 的 TryLock 却没有返回 lock.ErrHeld。"), inputs{strict: true}},
}

// anyPadding checks that the number of leading zeros does not matter.
func anyPadding() []check {
	return slicex.Map([]int{3, 4, 7, 15}, func(digits int) check {
		complaint := i18n.Sprintf("A has locked order:42, and B can still lock Order:%s.", "A 已经锁住 order:42，B 却还能锁住 Order:%s。", fmt.Sprintf("%0*d", digits, 42))
		return check{alone + "\nclient B: at 100ms try", "B.try = not-acquired", complaint, inputs{digits: digits}}
	})
}
