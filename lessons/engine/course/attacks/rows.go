package attacks

import "github.com/lockstep-sim/lockstep/base/i18n"

// Row is one attack, with all its words. Its runs are the variants of attacks.scn whose names begin with Name.
type Row struct {
	Name  string
	Title i18n.Text
	// Demand says what a lock must do to pass. It follows the title and a colon.
	Demand i18n.Text
	// Lesson is the number of the course's lesson that teaches the defence, from 1. Play opens that part of it: the
	// beginning of its ID, which " --variant NAME" may follow.
	Lesson int
	Play   string
	// Hints are for a run that shows no cause; otherwise the cause chooses them.
	Hints []i18n.Text
	// Board is nil for an attack that the course's board leaves out.
	Board *Board
	// Threads means that the clients share a process.
	Threads bool

	// stories says what each variant does. Numbered variants share a text.
	stories map[string]i18n.Text
	// quiet names a variant in which no loss may be reported, even after the release.
	quiet string
	// writes means that the clients change the data, which otherwise gets no lane.
	writes bool
}

// Board says how the course's board shows an attack's first run.
type Board struct {
	Ending     string // the question that ends the run, as in a lesson's manifest
	Harm, Pass i18n.Text
	// HarmWithToken replaces Harm for a lock that has fencing tokens and still fails.
	HarmWithToken i18n.Text
}

// Text describes a version's result on the board.
func (r Row) Text(version Lock, passed bool) i18n.Text {
	if passed {
		return r.Board.Pass
	}
	harm := r.Board.Harm
	if version.HasToken() {
		harm = r.Board.HarmWithToken
	}
	return i18n.Sprintf("%s See lesson %d.", "%s改法见第 %d 课。", harm, r.Lesson)
}

// Rows lists the attacks that a lock can pass, in the order of the course.
var Rows = []Row{
	{
		Name: "turns", Title: i18n.New("Clients take turns", "客户端轮流加锁"), Lesson: 2, Play: "redis/01",
		Demand: i18n.New("one holds the lock, the others are refused at once, and a release frees it.",
			"同一时刻只有一个持有者，其他人立即失败，释放后别人能拿到。"),
		Hints: []i18n.Text{
			i18n.New("Step through the run, and compare each reply of Redis with what your method then returns.",
				"逐步查看这次运行，对比 Redis 的每个响应和你的方法随后返回的结果。"),
		},
		stories: map[string]i18n.Text{
			"turns": i18n.New("B and C try while A works, and C tries again afterwards.",
				"A 执行业务期间，B 和 C 尝试加锁；A 结束后 C 再试一次。"),
			"turns-together": i18n.New("A and B ask for the lock at the same moment.", "A 和 B 同时加锁。"),
		},
	},
	{
		Name: "crash", Title: i18n.New("A crashes", "A 崩溃"), Lesson: 2, Play: "redis/01",
		Demand: i18n.New("the lock becomes free within the TTL.", "锁要在 TTL 之内自动释放。"),
		Hints: []i18n.Text{
			i18n.New("A dead process runs no clean-up code. What has A left in Redis, and when does that end?",
				"崩溃的进程不会执行任何清理代码。A 在 Redis 里留下了什么？它什么时候消失？"),
		},
		stories: map[string]i18n.Text{
			"crash": i18n.New("A crashes soon after its first request. The lock should be free 30 s later.",
				"A 发出第一个请求后不久就崩溃了，锁应当在 30 s 后自动释放。"),
		},
		Board: &Board{
			Ending: "wait:B",
			Harm:   i18n.New("A's key has no TTL, so B never gets the lock.", "A 的 key 没有 TTL，B 永远拿不到锁。"),
			Pass: i18n.New("A's key expires, and B gets the lock. B still has to wait out the TTL.",
				"A 的 key 过期后，B 拿到了锁。只是 B 得等满 TTL。"),
		},
	},
	{
		Name: "release", Title: i18n.New("A releases late", "A 过期后才释放"), Lesson: 3, Play: "redis/02",
		Demand: i18n.New("a release never removes another client's lock.", "不能删掉别人的锁。"),
		Hints: []i18n.Text{
			i18n.New("Whose key is it when A's release arrives?", "A 的释放请求到达时，key 是谁的？"),
		},
		stories: map[string]i18n.Text{
			"release": i18n.New("A finishes its work, freezes past its TTL, and then releases.",
				"A 执行完业务后停顿，超过 TTL 才恢复并释放锁。"),
			"release-inside": i18n.New("A freezes inside its release, and Redis evicts the key to free memory.",
				"A 在释放锁的过程中停顿了，这期间 Redis 因内存不足淘汰了这个 key。"),
		},
		Board: &Board{
			Ending: "lock:B",
			Harm:   i18n.New("A's DEL removes B's lock, and C gets in while B works.", "A 的 DEL 误删了 B 的锁，B 还没做完，C 就进来了。"),
			Pass: i18n.New("B keeps its lock, and C is refused. The frozen A still lost its lease, but its work was done.",
				"B 的锁还在，C 加锁失败。A 的锁仍然在停顿期间过期了，好在业务已经做完。"),
		},
	},
	{
		Name: "work", Title: i18n.New("A works past its TTL", "A 的业务超过 TTL"), Lesson: 4, Play: "redis/05",
		Demand: i18n.New("a live holder keeps the lock, even if one renewal fails, and renews only its own key.",
			"持有者活着就不能丢锁，偶尔一次续期失败也不例外，而且只给自己的 key 续期。"),
		Hints: []i18n.Text{
			i18n.New("Follow the key's TTL while A works. Which requests change it, and what does your code do with their answers?",
				"看看 A 执行业务期间 key 的 TTL 怎样变化：哪些请求改变了它？你的代码怎样处理它们的响应？"),
		},
		stories: map[string]i18n.Text{
			"work": i18n.New("The TTL is 30 s. A's work takes 100 s, and cannot be interrupted.",
				"TTL 是 30 s，A 的业务要执行 100 s，而且无法中途停下。"),
			"work-obedient": i18n.New("A needs 100 s, and nothing disturbs it.", "A 的业务需要 100 s，期间没有任何故障。"),
			"work-outage": i18n.New("A cannot reach Redis from 5 s to 12.5 s, which leaves time to renew afterwards.",
				"A 在 5 s 到 12.5 s 之间连不上 Redis，恢复后本来还来得及续期。"),
			"work-evicted": i18n.New("Redis evicts A's key to free memory, and B asks for the lock while A works on.",
				"Redis 因内存不足淘汰了 A 的 key，B 来加锁，A 还在执行业务。"),
			"work-crash": i18n.New("A crashes after 45 s. The lock should be free within the next 30 s.",
				"A 执行到 45 s 时崩溃，锁应当在 30 s 内自动释放。"),
		},
		Board: &Board{
			Ending: "workers",
			Harm:   i18n.New("A's key expires, and B starts while A still works.", "A 的 key 过期了，A 还没做完，B 就进来了。"),
			Pass:   i18n.New("The watchdog renews A's key, so B waits until A is done.", "看门狗不断给 A 续期，B 等到 A 做完才拿到锁。"),
		},
	},
	{
		Name: "cut", Title: i18n.New("A is cut off, or loses its key", "A 断网或丢了 key"), Lesson: 4, Play: "redis/05 --variant move",
		quiet: "cut-released",
		Demand: i18n.New("the holder is told to stop before its lease ends, or when a renewal finds the key gone, and at no other time.",
			"锁过期之前，或续期时发现 key 没了，都要通知业务中止，其他时候不能误报。"),
		Hints: []i18n.Text{
			i18n.New("When does A's lease end, and when does your lock tell A? The comments in your file say how to report a loss.",
				"A 的锁什么时候过期？你的锁又是什么时候通知 A 的？如何通知业务，见代码里的注释。"),
		},
		stories: map[string]i18n.Text{
			"cut": i18n.New("A cannot reach Redis any more, and works until its lock tells it to stop.",
				"A 连不上 Redis 了；只要锁不通知它中止，业务就继续执行。"),
			"cut-later": i18n.New("After 45 s, A cannot reach Redis. It works until its lock tells it to stop.",
				"45 s 后 A 连不上 Redis 了；只要锁不通知它中止，业务就继续执行。"),
			"cut-evicted": i18n.New("Redis evicts A's key to free memory, and A works until its lock tells it to stop.",
				"Redis 因内存不足淘汰了 A 的 key；只要锁不通知 A 中止，业务就继续执行。"),
			"cut-released": i18n.New("A works and releases, and nothing goes wrong.", "A 执行完业务后释放锁，全程没有任何故障。"),
		},
	},
	{
		Name: "write", Title: i18n.New("A freezes, then writes", "A 停顿后再写入"), Lesson: 6, Play: "fencing/01", writes: true,
		Demand: i18n.New("each holder gets a higher fencing token, so the storage can refuse the late write.",
			"每个持有者的 fencing token 都比之前的大，存储才能拒绝迟到的写入。"),
		Hints: []i18n.Text{
			i18n.New("Compare the two holders' tokens. Where does each come from?",
				"比较两个持有者的 token：它们各是从哪里来的？"),
		},
		stories: map[string]i18n.Text{
			"write": i18n.New("A freezes for 40 s, and then writes. Only a fencing token can stop that write.",
				"A 停顿 40 s 后才写入，只有 fencing token 拦得住这次写入。"),
			"write-clock": i18n.New("A's clock is an hour ahead. It freezes for 40 s, and then writes.",
				"A 的时钟快了一小时，它停顿 40 s 后才写入。"),
			"write-inside": i18n.New("A freezes while it takes the lock, and Redis evicts the key, if it exists yet.",
				"A 在加锁的过程中停顿了，这期间 Redis 内存不足，会淘汰已有的锁 key。"),
			"write-idle": i18n.New("Nobody needs the lock for a year between A and B; Redis's clock skips that time.",
				"A 用完锁之后，过了一年 B 才来加锁（Redis 的时钟直接跳过了这段时间）。"),
			"write-slow": i18n.New("A asks first, but its first request arrives after B's.", "A 先发起加锁，但它的第一个请求比 B 的晚到。"),
		},
		Board: &Board{
			Ending: "data",
			Harm:   i18n.New("Without a token, A's old price replaces B's.", "没有 token，A 的旧价格覆盖了 B 写的价格。"),
			Pass: i18n.New("A's old token is refused, so B's price stays. But two are still at work: B got in before A was done.",
				"A 的旧 token 被拒绝，B 写的价格保住了。但 A 的业务做到一半时，B 仍然进了临界区。"),
		},
	},
	{
		Name: "threads", Title: i18n.New("Two threads share a process", "同一进程的两个线程"), Lesson: 3, Play: "redis/02", Threads: true,
		Demand: i18n.New("two lock objects exclude each other, and neither removes the other's key.",
			"两个锁对象同样互斥，谁也不能删掉对方的 key。"),
		Hints: []i18n.Text{
			i18n.New("What do two lock objects of one process share? Look at static fields and module variables.",
				"同一个进程里的两个锁对象共用了什么？请检查静态字段和模块级变量。"),
		},
		stories: map[string]i18n.Text{
			"threads": i18n.New("A1 and A2 are threads of one process, each with its own lock object.",
				"A1 和 A2 是同一个进程的两个线程，各用各的锁对象。"),
			"threads-evicted": i18n.New("A1 and A2 are threads of one process. Redis evicts A1's key, and A2 takes the lock.",
				"A1 和 A2 是同一个进程的两个线程。Redis 淘汰了 A1 的 key，A2 拿到了锁。"),
		},
	},
}

// Failover ends the course's board. Every version of the lock fails it, so it is not among the [Rows], which the
// exercise "own" asks the learner to pass.
var Failover = Row{
	Name: "failover", Title: i18n.New("Redis fails over", "Redis 主从切换"), Lesson: 7, writes: true,
	stories: map[string]i18n.Text{
		"failover": i18n.New("The primary dies before its replica has A's key. The replica takes over, and B asks it.",
			"A 的 key 还没同步到从节点，主节点就宕机了。从节点接任后，B 来加锁。"),
	},
	Board: &Board{
		Ending: "data",
		Harm: i18n.New("The replica never got A's key, so B gets the lock too. Then A's old price replaces B's.",
			"从节点上没有 A 的 key，B 也拿到了锁。随后 A 的旧价格覆盖了 B 写的价格。"),
		HarmWithToken: i18n.New("The replica never got A's key or the token counter, so A and B both get token 1. A's old price replaces B's.",
			"A 的 key 和 token 计数器都没同步到从节点，A 和 B 的 token 都是 1，A 的旧价格覆盖了 B 写的价格。"),
	},
}
