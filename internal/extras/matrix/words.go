package matrix

import "github.com/lockstep-sim/lockstep/base/i18n"

// Title is the heading of the matrix.
var Title = i18n.New("What breaks which lock", "各种锁在什么故障下会失效")

// Invitation is the answer of the guide that leads to the matrix.
var Invitation = i18n.New("See what breaks which lock", "看看各种锁在什么故障下会失效")

// Intro precedes the summary, and Legend follows it. Both are Markdown.
var (
	Intro = i18n.New("Each entry is the worst that we found in runs of the real lock code. "+
		"No lock stops a late write by itself: what differs is whether it gives you a fencing token, and how it copes with faults of its own servers.",
		"每一格都是实际运行锁的代码后找到的最坏结果。单靠锁，哪一种都拦不住延迟到达的写入；区别在于有没有 fencing token，以及锁服务自身出故障时表现如何。")
	Legend = i18n.New("With two holders or a stale write, the data are at risk unless they check a token or a version. "+
		"\"Safe\" means that no run broke the lock, which is no proof. "+
		"In these runs, Redis tokens are a plain counter. On a real server `redislock` raises them to the server's time, "+
		"so they outlast a loss of data unless the clock is then behind by more than the outage lasted.",
		"出现两个持有者或迟到写入时，如果存储层不校验 token 或版本号，数据就可能出错。“安全”只表示试过的场景都没出错，不等于证明。"+
			"这里 Redis 的 token 是普通计数器。在真实服务器上，`redislock` 会让 token 不小于服务器时间，只要恢复后时钟落后的幅度不超过故障时长，丢数据也不会回退。")
)

// DetailsTitle is the heading of [Details].
var DetailsTitle = i18n.New("One fault at a time, for every kind of lock", "单个故障下各种锁的详细结果")

var (
	colon = i18n.New(": ", "：")

	detailsIntro = i18n.New("A takes the lock, works for a long time without checking that it still holds it, writes and releases. "+
		"B waits for the lock and writes at once. One fault strikes, tried at many places of that run. "+
		"Every entry comes from runs of the real lock code. \"Holds\" means that none of them broke it, which is no proof: "+
		"two faults together can break more, as the summary shows.",
		"A 加锁后长时间执行业务，中途不检查锁是否还在，最后写入并释放；B 排队等锁，一拿到就写入。"+
			"每次只注入一个故障，并换不同的位置逐一尝试。每一格都是实际运行锁的代码得到的结果。"+
			"“成立”只表示试过的场景都没出错，不等于证明：两个故障叠加可能引发更多问题，见总览。")

	figures = i18n.New("\"Breaks from\" gives the shortest fault found; in the same place, 1 ms less keeps the property. "+
		"\"Within\" gives the longest wait found between A's death and B's grant.",
		"“起失效”前的数字是找到的最短故障时长，同一位置再短 1 ms，该性质就仍然成立。“以内”前的数字是从 A 崩溃或宕机到 B 拿到锁的最长等待。")

	whyData = i18n.New("Data can break where \"one holder\" holds, or sooner: the lock code gives up a doubtful lease in time and reports that, "+
		"but this A does not listen and writes anyway.",
		"即使互斥成立，数据也可能出错，或者比互斥更早出问题：无法确认锁是否有效时，锁的代码会及时放弃并发出通知，但这里的 A 不处理通知，照样写入。")

	howToPlay = i18n.New("Step through a run with `lockstep play matrix/redis/pause`. "+
		"Add `/holders`, `/data`, `/fenced` or `/free` to the name for the run that breaks that column.",
		"用 `lockstep play matrix/redis/pause` 单步查看过程。想看某一列如何失效，在名字后面加上 `/holders`、`/data`、`/fenced` 或 `/free`。")

	wrongTitle = i18n.New("Wrong locks and their shortest stories", "错误写法及其最短复现场景")
	wrongIntro = i18n.New("`lockstep break KIND` finds these stories, and the reference lock withstands each of them. "+
		"`lockstep play matrix/KIND` steps through one.",
		"这些场景由 `lockstep break KIND` 找到，参考实现在这些场景下都不会出错。用 `lockstep play matrix/KIND` 逐步查看。")

	lockHead, faultHead, runHead = i18n.New("lock", "锁"), i18n.New("fault", "故障"), i18n.New("run", "运行")
	brokenHead, storyHead        = i18n.New("breaks", "违反"), i18n.New("story", "场景")
	paramsLine                   = i18n.New("Parameters: `%s`.", "参数：`%s`。")

	holds, breaks, breaksFrom = i18n.New("holds", "成立"), i18n.New("breaks", "失效"), i18n.New("breaks from %s", "%s 起失效")
	yes, no, within           = i18n.New("yes", "能"), i18n.New("no", "不能"), i18n.New("within %s", "%s 以内")
	noTokens                  = i18n.New("no tokens", "没有 token")
)

var propertyHeads = map[Property]i18n.Text{
	Holders: i18n.New("one holder", "互斥"),
	Data:    i18n.New("unfenced data", "数据（无 token）"),
	Fenced:  i18n.New("fenced data", "数据（有 token）"),
	Free:    i18n.New("free again", "能否再加锁"),
}
