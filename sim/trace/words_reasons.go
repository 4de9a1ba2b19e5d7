package trace

// reasonWords words the reasons of violations, and the notices about a run.
var reasonWords = []wording{
	fact("several-believe", "{1} believe that they hold {2}", "{1} 都以为自己持有 {2}").
		orSentence("{1} believe they hold {2} at the same time.", "{1} 同时以为自己持有 {2}。"),
	fact("too-many-permits", "{1} believe that they hold a permit of {2}", "{1} 都以为自己持有许可，而许可只有 {2} 个").
		orSentence("{1} each believe they hold a permit, but there are only {2}.", "{1} 都以为自己持有许可，而许可只有 {2} 个。"),
	fact("several-work", "{1} are at work at the same time", "{1} 同时进入临界区"),
	fact("token-not-larger", "{1} was granted token {2} after token {3}", "{1} 拿到 token {2}，但之前已经发过 token {3}").
		orSentence("{1} gets token {2}, although token {3} has already been issued.", "{1} 拿到 token {2}，但之前已经发过 token {3}。"),
	fact("taken-away", "{1} took {2} away from {3} with {4}", "{1} 执行 {4}，导致 {3} 丢了 {2}").
		orSentence("{1}'s {4} removes {2}, which belonged to {3}.", "{1} 的 {4} 误删了 {3} 持有的 {2}。"),
	fact("prolonged-by-other", "{1} prolonged the lock of {2} with {3}", "{1} 用 {3} 给 {2} 的锁续了期").
		orSentence("{1}'s {3} extends a lock that belongs to {2}.", "{1} 的 {3} 续的是 {2} 的锁。"),
	fact("holder-gone", "{1} is still taken by {2}, which has been gone for {3}", "{2} 已下线 {3}，却仍占着 {1}").withDuration(3).
		orSentence("{2} has been gone for {3}, yet {1} is still locked in its name.", "{2} 已下线 {3}，却仍占着 {1}。"),
	fact("left-behind", "{1} still belongs to {2}", "{1} 仍由 {2} 持有").
		orSentence("Nobody has released {1}, so it still belongs to {2}.", "{1} 一直没释放，仍由 {2} 持有。"),
	fact("stale-write", "{1} overwrote {2}: its grant is older than that of {3}, which has written already", "{1} 覆盖了 {2}：{3} 比它晚拿到锁，而且已经写入").
		orSentence("{1} got the lock before {3}, yet overwrites {3}'s newer value of {2}.", "{1} 比 {3} 先拿到锁，却覆盖了 {3} 写入 {2} 的新值。"),
	fact("stale-insert", "{1} added to {2}: its grant is older than that of {3}, which has written already", "{1} 往 {2} 里加了一行：{3} 比它晚拿到锁，而且已经写入").
		orSentence("{1} got the lock before {3}, yet adds to {2} after {3} has written.", "{1} 比 {3} 先拿到锁，却在 {3} 写入之后又往 {2} 里加了一行。"),
	fact("stale-change", "{1} wrote late to {2}: its grant is older than that of {3}, which has written already", "{1} 对 {2} 的写入迟到了：{3} 比它晚拿到锁，而且已经写入").
		orSentence("{1} got the lock before {3}, yet changes {2} after {3} has written.", "{1} 比 {3} 先拿到锁，却在 {3} 写入之后才修改 {2}。"),
	fact("below-minimum", "{1} is {2}, below {3}", "{1} 为 {2}，低于下限 {3}").
		orSentence("The value of {1} is {2}, but must never fall below {3}.", "{1} 变成了 {2}，低于下限 {3}。"),
	fact("lost-update", "{1} made {2} {3} out of {4}, and overwrote {5}", "{1} 根据 {4} 算出 {2} = {3}，覆盖了 {5}").
		orSentence("{1} wrote {3} after reading {4}, although {2} had changed to {5} in the meantime.", "{1} 根据旧值 {4} 写入 {3}，可 {2} 在这期间已经变成了 {5}。"),
	fact("rule-broken", "{1} is {2}, but must be {3}", "{1} 为 {2}，而规则要求 {3}").
		orSentence("The query of {1} returns {2}, but must be {3}.", "{1} 的查询结果为 {2}，而规则要求 {3}。"),
	fact("duplicate-row", "{1} holds twice: {2}", "{1} 表中有两行相同的记录：{2}").
		orSentence("The table {1} has the same row twice: {2}.", "{1} 表中有两行相同的记录：{2}。"),
	fact("forgotten-waiter", "{1} has been free for {2}, and nobody has told {3}", "{1} 已空闲 {2}，{3} 却没收到通知").withDuration(2).
		orSentence("Nobody has told {3} that {1} has been free for {2}.", "{1} 已空闲 {2}，{3} 却没收到通知。"),
	fact("herd", "{1} are woken, and one of them can get {2}", "{1} 同时被唤醒，却只有一个能拿到 {2}").
		orSentence("Several waiters are woken at once, but only one of them can get {2}.", "多个等待者同时被唤醒，却只有一个能拿到 {2}。"),
	fact("orphan", "{1} belongs to {2}, which does not know of it, for {3}", "{2} 占着 {1} 已有 {3}，自己却不知道").withDuration(3).
		orSentence("{2} has owned {1} for {3} without knowing it.", "{2} 占着 {1} 已有 {3}，自己却不知道。"),
	fact("false-renewal", "{1} keeps extending its lease although it no longer holds {2}", "{1} 已不再持有 {2}，却还在续期"),
	fact("lost-at-work", "{1} loses its lease on {2} in the middle of its work", "{1} 的业务还没执行完，{2} 就失效了"),
	fact("waits-for-itself", "{1} waits for a lock that it holds itself", "{1} 在等待自己持有的锁"),
	fact("wait-cycle", "{1} wait for each other", "{1} 互相等待"),
	fact("overtaken", "{1} was granted {2} before {3}, which asked earlier", "{3} 先来，{1} 却先拿到了 {2}").
		orSentence("{1} gets {2} before {3}, although {3} asked first.", "{3} 先来，{1} 却先拿到了 {2}。"),
	fact("permit-unused", "{1} of {2} permits of {3} have been held for {4}, and somebody waits for one", "{3} 的 {2} 个许可只用了 {1} 个，却还有客户端在等，已持续 {4}").withDuration(4).
		orSentence("For {4}, only {1} of the {2} permits of {3} have been in use, although a client is waiting.", "{3} 的 {2} 个许可只用了 {1} 个，却还有客户端在等，已持续 {4}。"),
	fact("long-wait", "{1} waited {2} for {3}, the limit", "{1} 等待 {3} 已有 {2}，达到上限").withDuration(2).
		orSentence("{1} waited {2} for {3}, which is the limit.", "{1} 等待 {3} 已有 {2}，达到上限。"),
	fact("conflict-error", "{1} fails with {2}", "{1} 失败（{2}）").
		orSentence("{1} fails with an error instead of waiting or being refused.", "{1} 没有等待，也没有被拒绝，而是报错失败了。"),
	fact("skipped-job", "{1} skipped the job, and nobody else ran it", "{1} 跳过了任务，也没有别人执行"),
	fact("lost-sale", "{1} is sent away ({2}) while {3} is {4}", "{3} 还有 {4} 个，{1} 却没买到（{2}）").
		orSentence("{1} is turned away, although {3} still has {4} in stock.", "{3} 还有 {4} 个，{1} 却没买到。"),

	fact("unchecked-overlap", `{1} and {2} work at once from {3} to {4}. "check one-at-work" makes that a violation.`,
		"{1} 和 {2} 从 {3} 到 {4} 同时在执行业务。加上 check one-at-work，这就算违反规则。"),
	fact("null-guard",
		`{1} skips its {2} because {3} is NULL. As in SQL, no comparison with NULL is true, not even "!=". Test for it with "if {3} IS NULL".`,
		"{3} 是 NULL，所以 {1} 跳过了 {2}。和 SQL 一样，与 NULL 的任何比较都不成立，!= 也不例外。要判断它，请写 if {3} IS NULL。"),
	fact("lock-without-tokens",
		"resource={1} compares tokens, but {2}'s lock gives none. Redis locks need fencing=on, and some kinds never give any.",
		"resource={1} 要比较 token，但 {2} 用的锁没有提供。Redis 锁需要设置 fencing=on，有些锁则不支持 token。"),
}
