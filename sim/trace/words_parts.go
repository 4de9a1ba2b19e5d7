package trace

// partWords words the facts that occur inside others, in stores and in sessions.
var partWords = []wording{
	fact("and-others", "{1}, {2} and {3} others", "{1}、{2} 和另外 {3} 个"),
	fact("equals", "{1} = {2}", "{1} = {2}"),
	fact("lease", "lease {1}", "{1} 号 Lease"),
	fact("row", "row {1}", "行 {1}"),
	fact("all-gaps", "all gaps", "所有间隙"),
	fact("gap-before", "gap before {1}", "{1} 之前的间隙"),
	fact("gap-for", "the gap where {1} belongs", "{1} 所在的间隙"),
	fact("gap-after", "gap after {1}", "{1} 之后的间隙"),
	fact("gap", "gap {1} to {2}", "{1} 到 {2} 的间隙"),
	fact("connection", "a connection", "连接"),
	fact("some-lock", "a lock of the database", "数据库里的一把锁"),
	fact("unsure-woken", "several statements were woken at once, and the server chooses their order", "多条语句同时被唤醒，先后顺序由服务器决定"),
	fact("unsure-function", "{1} can give another value each time", "{1} 每次的值都可能不同"),
	fact("unsure-timer", "one of the server's own timers, which run in real time, has ended a wait", "服务器按真实时间计时的定时器结束了一次等待"),
	fact("unsure-clock", "the server's clock stands still in a run, so a lease in now() never expires. "+
		`For a lease in a lock table that does, write "store sqlite {1}", with acquire and release`,
		"运行期间服务器的时钟几乎不走，所以用 now() 实现的锁永远不会过期。要测试会过期的锁记录表，请写“store sqlite {1}”，并改用 acquire 和 release"),
	fact("unsure-real-time", "{1} runs in real time, which stands still in a run, so it does not fire even if it should",
		"{1} 按真实时间计时，而运行期间真实时间几乎不走，所以即使该触发，它也不会触发"),
	fact("unsure-commits", "a woken statement committed at once, so the data were not checked between its commit and the one before",
		"被唤醒的语句立即提交了，所以没有检查它和上一次提交之间的数据"),
	fact("advisory-lock", "an advisory lock", "咨询锁"),
	fact("advisory-lock-key", "advisory lock {1}", "咨询锁 {1}"),
	fact("named-lock-key", "lock {1}", "命名锁 {1}"),
	fact("named-lock", "a named lock", "命名锁"),
	fact("session-lock", "a session lock", "会话锁"),
	fact("db-session", "session {1}", "会话 {1}"),
	fact("db-session-times", "session {1} ×{2}", "会话 {1} ×{2}"),
	fact("unheld", "{1} (free)", "{1}（空闲）"),
	fact("like", "post {1} by {2}", "{2} 点赞帖子 {1}"),
	fact("likes", "{1} times: post {2} by {3}", "{1} 次：{3} 点赞帖子 {2}"),
	fact("record", "{1}, version {2}", "{1}，版本 {2}"),
	fact("record-until", "{1} until {2}, version {3}", "{1}，有效至 {2}，版本 {3}").withDuration(2),
	fact("seat-held", "held for {1}", "为 {1} 保留"),
	fact("seat-sold", "sold to {1}", "已售给 {1}"),
	fact("request", "the request", "请求"),
	fact("answer", "the answer", "响应"),
	fact("message", "the message", "消息"),
}

// replyWords words the facts of Event.ShortReply.
var replyWords = []wording{
	fact("reply-subscribed", "subscribed", "已订阅").orShort("ok", "ok"),
	fact("reply-refused", "refused", "拒绝"),
	fact("reply-no-leader", "no leader", "没有 leader"),
	fact("reply-rejected", "rejected", "拒绝"),
	fact("reply-deadlock", "deadlock", "死锁"),
	fact("reply-conflict", "conflict", "冲突"),
	fact("reply-timeout", "timeout", "超时"),
	fact("reply-locked", "locked", "已锁"),
	fact("reply-aborted", "aborted", "已中止"),
	fact("reply-exists", "exists", "已有"),
	fact("reply-error", "error", "错误"),
}

// termWords words the fixed terms that [Term] finds.
var termWords = []wording{
	fact("free", "free", "空闲"),
	fact("some-row", "a row", "一行"),
	fact("in-transaction", "in transaction", "事务中"),
	fact("transaction-aborted", "aborted", "已中止"),
	fact("idle", "idle", "空闲"),
	fact("waiting", "waiting", "等待中"),
	fact("alive", "alive", "存活"),
	fact("lock-lost", "lock lost", "锁已丢失"),
	fact("lock-session-expired", "lock session expired", "锁的会话已过期"),
	fact("rollback-disconnected", "rolled back: the connection is gone", "连接已断，事务被回滚").
		orSentence("{0} rolls a transaction back, because its connection is gone.", "连接已断开，{0} 回滚了对应的事务。"),
	fact("rollback-idle", "rolled back: the transaction was idle for too long", "事务空闲超时，被回滚").
		orSentence("{0} rolls a transaction back, because it was idle for too long.", "事务空闲超时，被 {0} 回滚。"),
	fact("nothing-written", "nothing is written", "没有写入任何数据"),
	fact("no-rule", "no rule checks the data", "没有规则检查这些数据"),
	fact("log-entry", "{1} token {2}", "{1}，token 为 {2}"),
}
