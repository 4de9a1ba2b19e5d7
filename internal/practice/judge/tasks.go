package judge

import (
	"fmt"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/ownlock"
)

// task says what an exercise's lock must offer. It names no fault: the search finds those.
type task struct {
	store    string
	workload string  // the clients of the search
	checks   []check // beyond the basics
	queues   bool    // a client that stops waiting must call Unlock
	invoices bool    // B writes order numbers as on an invoice
}

const (
	inTurn = `client A: acquire; work 3s; release
client B: at 100ms acquire; work 3s; release`
	// The search derives delays from the longest step, and some must be below callTimeout.
	wholeLease = `client A: acquire; work 3s; work 2s; work 3s until-lost; release
client B: at 100ms acquire; work 3s; release`
	writers = `resource data=0
param resource=fenced
client A: acquire; work 3s; write data=1; release
client B: at 100ms acquire; write data=2; work 1s; release`
)

var tasks = map[int]task{
	1:  {store: "redis", workload: inTurn},
	2:  {store: "redis", workload: inTurn},
	3:  {store: "redis", workload: inTurn},
	4:  {store: "redis", workload: inTurn},
	5:  {store: "sqlite", workload: inTurn},
	6:  {store: "redis", workload: inTurn, checks: []check{renews}},
	7:  {store: "sqlite", workload: inTurn},
	8:  {store: "redis", workload: wholeLease},
	9:  {store: "redis", workload: writers, checks: []check{fences}},
	10: {store: "zookeeper", workload: inTurn, checks: []check{renews, fair}, queues: true},
	11: {store: "redis", workload: inTurn, invoices: true},
	12: {store: "redis", workload: inTurn, checks: []check{fair}, queues: true},
}

// spelling returns a client's name for a lock.
func (t task) spelling(client, name string) string {
	if t.invoices && client == "B" {
		return fmt.Sprintf("Order:%06s", strings.TrimPrefix(name, "order:"))
	}
	return name
}

var keyPrefix = map[string]string{"redis": "lock:", "zookeeper": "/lock-"}

func (t task) lock(mutex Constructor) *ownlock.Lock {
	return &ownlock.Lock{
		Store: t.store,
		Key:   func(name string) string { return keyPrefix[t.store] + name },
		New:   func(env ownlock.Env) (lock.Locker, error) { return caller{env, t, mutex}, nil },
		Table: ownlock.Table{
			Schema: "CREATE TABLE locks (name TEXT PRIMARY KEY, owner TEXT NOT NULL, expires INTEGER NOT NULL)",
			Name:   "locks", Key: "name", Owner: "owner", Expires: "expires",
		},
	}
}

// check is a run without faults, and the complaint if its expectation fails. Invariants
// alone would accept a lock that does nothing.
type check struct {
	clients, expect string
	complaint       i18n.Text
}

const alone = "client A: try; work 5s until-lost; release"

var basics = []check{
	{alone, "A.try = ok",
		i18n.New("A asks for a free lock and does not get it.", "锁明明空着，A 却没有拿到。")},
	{alone, "owner at 500ms = A",
		i18n.New("TryLock succeeds, but the store shows no owner. Keep the lock where README.md says.",
			"TryLock 返回成功，存储里却没有持有者。请把锁存放在 README.md 指定的位置。")},
	{alone, "A.work = ok",
		i18n.New("The lease is too short: with a TTL of 6 s, A cannot finish 5 s of work.", "租约太短：TTL 为 6 秒，A 却做不完 5 秒的工作。")},
	{alone, "owner at 5500ms = none",
		i18n.New("A calls Unlock, but the lock stays taken.", "A 调用了 Unlock，锁却仍被占着。")},
	{inTurn, "owner at 5s = B",
		i18n.New("A releases the lock, but B does not get it.", "A 释放了锁，B 却没有拿到。")},
	{"client A: acquire; work 8s; release\nclient B: at 100ms acquire; work 3s; release", "B.acquire = ok",
		i18n.New("A works for longer than the TTL, and B never gets the lock.", "A 的工作时间超过了 TTL，B 始终没有拿到锁。")},
	{alone + "\nclient B: at 100ms try on=order:420; release on=order:420", "B.try = ok",
		i18n.New("A holds the lock of order 42, which keeps B from locking order 420.", "A 锁住的是订单 42，B 却因此锁不了订单 420。")},
	{"client A: try on=order:420; work 3s; release on=order:420\nclient B: at 100ms try on=order:420; release on=order:420", "B.try = not-acquired",
		i18n.New("B is not refused although A has asked for order 420 first.", "A 先申请了订单 420 的锁，B 却没有被拒绝。")},
}

var (
	renews = check{"client A: acquire; work 15s until-lost; release\nclient B: at 100ms acquire; release", "A.work = ok",
		i18n.New("A loses the lock during 15 s of work. Extend must renew the lease.", "A 在 15 秒的工作中丢了锁。Extend 必须为租约续期。")}
	fences = check{inTurn, "B.token > 1",
		i18n.New("Token must return a positive number that grows with each grant.", "Token 必须返回正数，而且每次加锁都比上一次大。")}
	fair = check{`client A: acquire; work 2300ms; release
client B: at 100ms acquire; work 3s; release
client C: at 600ms acquire; work 3s; release`, "owner at 4s = B",
		i18n.New("B has waited longer than C, but is not next to get the lock.", "B 比 C 等得久，下一个拿到锁的却不是 B。")}
)
