package sentence

import "github.com/lockstep-sim/lockstep/internal/base/i18n"

// Generated sentences.
var (
	sends         = i18n.New("%s sends %s a request: %s.", "%s 向 %s 发出请求：%s。")
	notifies      = i18n.New("%s sends %s a notification (%s).", "%s 向 %s 发出通知（%s）。")
	answers       = i18n.New("%s runs %s's %s and replies: %s.", "%s 执行 %s 的 %s，应答：%s。")
	receives      = i18n.New("%s gets the reply from %s: %s.", "%s 收到 %s 的应答：%s。")
	wakes         = i18n.New("%s is woken by %s (%s).", "%s 被 %s 唤醒（%s）。")
	between       = i18n.New("Between %s and %s, %s.", "%s 与 %s 之间，%s。")
	atActor       = i18n.New("On %s, %s.", "在 %s 上，%s。")
	withToken     = i18n.New(" with token %s", "，令牌为 %s")
	goodUntil     = i18n.New(" and counts on it until %s", "，按它的计算有效至 %s")
	sentAgo       = i18n.New("That took %s.", "这用了 %s。")
	nowOwned      = i18n.New("Now %s belongs to %s.", "现在 %s 归 %s。")
	nowFree       = i18n.New("Now %s is free.", "现在 %s 空闲了。")
	nowNoMajority = i18n.New("Now nobody has a majority.", "现在没有人过半数。")
	stillOwned    = i18n.New("The lock still belongs to %s.", "锁仍归 %s。")
	worksOn       = i18n.New("%s works on without a lease.", "%s 没有租约，却仍在工作。")
	worksOnEarly  = i18n.New(
		"%s should stop now, but keeps working. The store keeps the lock a little longer: for safety, the client's deadline comes first.",
		"%s 本该停下，却仍在工作。存储会把锁多保留一会儿：为安全起见，客户端的期限算得更早。")
	reliesOnOld = i18n.New("%s still relies on its grant %s, but the store has %s.", "%s 仍以为 %s 有效，存储里却已是 %s。")
	wrongAtOnce = i18n.New("So %s thinks, but the store disagrees.", "这只是 %s 的看法，存储里并非如此。")
	stillThinks = i18n.New("%s still thinks it has the lock.", "%s 仍以为自己持有锁。")
	fullStop    = i18n.New(".", "。")
	theLock     = i18n.New("the lock", "锁")
	starts      = i18n.New("%s starts “%s”.", "%s 开始执行 %s。")
)
