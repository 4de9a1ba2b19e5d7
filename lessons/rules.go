package lessons

// rules state the invariants of sim/check in full, as demands, so that they read the right
// way after "Rule broken:".
var rules = map[string]map[Lang]string{
	"mutual-exclusion":    {English: "only one client at a time may think it has the lock", Chinese: "同一时刻只能有一个客户端认为自己持有锁"},
	"one-at-work":         {English: "only one client at a time may do the protected work", Chinese: "同一时刻只能有一个客户端做受保护的工作"},
	"only-owner-releases": {English: "only the owner may release a lock", Chinese: "只有所有者才能释放锁"},
	"only-owner-renews":   {English: "only the owner may renew a lock", Chinese: "只有所有者才能为锁续期"},
	"eventual-release":    {English: "a lock must become free soon after its holder is gone", Chinese: "持有者消失后，锁必须按时释放"},
	"no-stale-write":      {English: "an earlier holder must not write after a later one", Chinese: "后来的持有者写入后，先前的持有者不得再写"},
	"no-lost-update":      {English: "a write must not overwrite an update it has not seen", Chinese: "写入不得覆盖自己没见过的更新"},
	"no-duplicates":       {English: "the same row must not be stored twice", Chinese: "同一条记录不得写入两次"},
	"no-oversell":         {English: "a stock or balance must not fall below its minimum", Chinese: "库存或余额不得低于下限"},
	"tokens-grow":         {English: "each token must be larger than all before it", Chinese: "每个令牌都必须大于之前的令牌"},
	"no-forgotten-waiter": {English: "nobody may be left waiting for a free lock", Chinese: "锁空闲后，不得让客户端一直等下去"},
	"no-long-wait":        {English: "no wait may reach the time limit", Chinese: "等待必须在时限内结束"},
	"no-conflict-error":   {English: "an action must not fail because others use the same rows", Chinese: "操作不得因为别人也在用同样的行而失败"},
	"no-lost-sale":        {English: "no buyer may be turned away while stock is left", Chinese: "还有库存时不得拒绝购买"},
	"no-orphan":           {English: "a client must not own a lock for long without knowing it", Chinese: "客户端不得长时间占着锁而不自知"},
	"no-false-renewal":    {English: "a client must not keep extending a lease that it has lost", Chinese: "客户端不得继续延长已经失去的租约"},
	"no-lost-lease":       {English: "a client must keep its lease until its work is done", Chinese: "工作完成之前，客户端不得失去租约"},
	"no-herd":             {English: "a release may wake only one waiting client", Chinese: "一次释放只能唤醒一个等待者"},
	"no-deadlock":         {English: "clients must not wait for themselves or for each other", Chinese: "客户端不得等待自己，也不得互相等待"},
	"fifo":                {English: "clients must get the lock in the order they asked", Chinese: "客户端必须按请求的顺序获得锁"},
	"at-most-permits":     {English: "there must not be more holders than permits", Chinese: "持有者不得多于许可数"},
	"no-skipped-job":      {English: "a job may be skipped only if somebody runs it", Chinese: "任务有人执行时才可以跳过"},
	"no-lost-permit":      {English: "nobody may be left waiting while a permit is unused", Chinese: "有许可无人持有时，不得让客户端一直等下去"},
	"nothing-left-behind": {English: "the lock must be free at the end", Chinese: "运行结束时锁必须空闲"},
}

// Rule returns what an invariant demands, as a clause without a full stop. For an unknown
// invariant it returns the same as [Invariant].
func Rule(name string, lang Lang) string {
	if rule := rules[name][lang]; rule != "" {
		return rule
	}
	return Invariant(name, lang)
}
