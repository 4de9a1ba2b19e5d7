package lessons

// invariants are short titles of the invariants of sim/check, which fit into a pane
// and say what is right, so that they can be read behind "broken:" as well. A test
// compares the two lists, and looks for an explanation in the glossary.
var invariants = map[string]map[Lang]string{
	"mutual-exclusion":    {English: "mutual exclusion", Chinese: "互斥"},
	"one-at-work":         {English: "one at work", Chinese: "同时只有一个在工作"},
	"only-owner-releases": {English: "owner releases", Chinese: "只有所有者能释放"},
	"only-owner-renews":   {English: "owner renews", Chinese: "只有所有者能续期"},
	"eventual-release":    {English: "free again in time", Chinese: "锁会按时释放"},
	"no-stale-write":      {English: "writes in order", Chinese: "写入按授予的顺序"},
	"no-lost-update":      {English: "every update counts", Chinese: "每次更新都算数"},
	"no-duplicates":       {English: "each row once", Chinese: "每行只有一份"},
	"no-oversell":         {English: "stock covers sales", Chinese: "库存够卖"},
	"tokens-grow":         {English: "tokens grow", Chinese: "令牌只增不减"},
	"no-forgotten-waiter": {English: "waiters are told", Chinese: "等待者会得到通知"},
	"no-long-wait":        {English: "waits are short", Chinese: "等待不久"},
	"no-conflict-error":   {English: "survives conflicts", Chinese: "冲突不致失败"},
	"no-lost-sale":        {English: "sells what is left", Chinese: "有货就能卖出"},
	"no-orphan":           {English: "holders know of it", Chinese: "持有者自己知情"},
	"no-false-renewal":    {English: "notices a lost lock", Chinese: "能察觉锁已丢失"},
	"no-lost-lease":       {English: "keeps its lease", Chinese: "工作期间不丢租约"},
	"no-herd":             {English: "wakes only one", Chinese: "一次只唤醒一个"},
	"no-deadlock":         {English: "deadlock-free", Chinese: "不会死锁"},
	"fifo":                {English: "in order of asking", Chinese: "先到先得"},
	"at-most-permits":     {English: "within the permits", Chinese: "持有者不超出许可"},
	"no-skipped-job":      {English: "the job runs", Chinese: "任务有人执行"},
	"no-lost-permit":      {English: "permits come back", Chinese: "许可都会归还"},
	"nothing-left-behind": {English: "cleaned up", Chinese: "清理干净"},
}

// Invariant is a short title of an invariant, or its name if it has none.
func Invariant(name string, lang Lang) string {
	if title := invariants[name][lang]; title != "" {
		return title
	}
	return name
}
