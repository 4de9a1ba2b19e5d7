package verbs

import (
	"time"

	"github.com/lockstep-sim/lockstep/base/i18n"
)

// MinTTL is the shortest lease that the locks of impl/ accept.
const MinTTL = 10 * time.Millisecond

// Options and words that several verbs share.
var (
	onLock        = Arg{Name: "on", Type: TypeLock}
	ttlOption     = Arg{Name: "ttl", Type: TypeDuration, Least: MinTTL}
	leaseOption   = Arg{Name: "lease", Type: TypeDuration, Least: MinTTL}
	timeoutOption = Arg{Name: "timeout", Type: TypeDuration, Least: time.Millisecond}

	gets     = Forms{{"gets %s", "拿到了 %s"}, {"has it", "持有"}}
	workDone = Forms{{"finishes its work", "执行完业务"}, {"work done", "完成"}, {"done", "完成"}}
)

// The core of the language, in the order of the reference.
var (
	Acquire = add(Verb{
		Name: "acquire", Traits: Asks | Waits | CanBeRefused,
		Options: []Arg{onLock, ttlOption, leaseOption, timeoutOption},
		Either:  []string{"ttl", "lease"},
		Flags:   []string{"read", "write", "or-stop", "or-continue"},
		Summary: "wait for the lock, at most for `timeout`. `on` names a lock other than the first. `ttl` sets this " +
			"lease's time to live; `lease` does too, but without renewal. `read` and `write` choose the mode of a " +
			"read-write lock. If the client does not get the lock, `or-continue` runs its steps without the lock, " +
			"and `or-stop` skips all its remaining steps except the `release` of a lock that it already holds",
		Example:     "acquire ttl=5s timeout=1s",
		Plan:        i18n.New("lock", "加锁"),
		Begins:      Forms{{"asks for %s", "请求获取 %s"}, {"asks", "抢锁"}},
		Succeeds:    gets,
		ChineseNoun: "加锁",
	})
	Try = add(Verb{
		Name: "try", Traits: Asks | CanBeRefused,
		Options:     []Arg{onLock, ttlOption, leaseOption},
		Either:      []string{"ttl", "lease"},
		Flags:       []string{"read", "write", "or-stop", "or-continue"},
		Summary:     "ask for the lock once; the options are those of `acquire`",
		Example:     "at 100ms try",
		Plan:        i18n.New("try to lock", "尝试加锁"),
		Begins:      Forms{{"tries once to get %s", "尝试获取 %s，只试一次"}, {"tries once", "尝试获取 %s"}, {"tries", "尝试"}},
		Succeeds:    gets,
		ChineseNoun: "加锁",
	})
	Release = add(Verb{
		Name: "release", Traits: Releases | CanBeRefused,
		Options: []Arg{onLock, {Name: "of", Type: TypeClient}},
		Flags:   []string{"read", "write", "wrong-id"},
		Summary: "release the client's latest grant of the lock. With `of`, release another client's grant by its " +
			"owner id, as the worker of a job queue does. With `wrong-id`, send an owner id that holds nothing, " +
			"as an unlock from the wrong thread does; this step runs even after a refusal. Both options need " +
			"Redis or a lock table",
		Example:     "release",
		Plan:        i18n.New("unlock", "释放"),
		Begins:      Forms{{"wants to release %s", "准备释放 %s"}, {"releases %s", "释放"}, {"releases", "释放"}},
		Succeeds:    Forms{{"has released %s", "已释放 %s"}, {"released", "已释放"}},
		Doing:       i18n.New("releases", "正在释放"),
		ChineseNoun: "释放",
	})
	Inspect = add(Verb{
		Name: "inspect", Traits: RunsAfterRefusal,
		Options: []Arg{onLock},
		Summary: "read who holds the lock, without taking it; this step also runs after a refusal",
		Example: "inspect",
		Plan:    i18n.New("check the lock", "查看锁"),
		Doing:   i18n.New("checks", "正在检查"),
	})
	Latch = add(Verb{
		Name:    "latch",
		Args:    []Arg{{Name: "N", Type: TypeInteger}},
		Options: []Arg{onLock},
		Summary: "make a latch that opens after N calls of count-down",
		Example: "latch 3",
		Plan:    i18n.New("set the latch to %s", "计数设为 %s"),
	})
	CountDown = add(Verb{
		Name:     "count-down",
		Options:  []Arg{onLock},
		Summary:  "count a latch down by one",
		Example:  "count-down",
		Plan:     i18n.New("count down", "计数减一"),
		Begins:   Forms{{"wants to count the latch down", "准备把计数减一"}, {"counts down", "计数减一"}},
		Succeeds: Forms{{"has counted the latch down", "已把计数减一"}, {"ok", "完成"}},
		Doing:    i18n.New("counts down", "计数减一"),
	})
	Await = add(Verb{
		Name: "await", Traits: Waits,
		Options:  []Arg{onLock, timeoutOption},
		Summary:  "wait until the latch is open, at most for `timeout`",
		Example:  "await timeout=1s",
		Plan:     i18n.New("wait for the latch", "等待计数归零"),
		Begins:   Forms{{"waits for the latch to open", "等待计数归零"}, {"waits", "等待"}},
		Succeeds: Forms{{"finds the latch open and goes on", "等到计数归零，继续执行"}, {"goes on", "继续"}},
	})
	Close = add(Verb{
		Name: "close", Traits: Closes,
		Summary:  "close the client's session cleanly, as on shutdown",
		Example:  "close",
		Plan:     i18n.New("close", "关闭连接"),
		Begins:   Forms{{"closes its connection to the store", "关闭与锁服务的连接"}, {"closes", "关闭连接"}},
		Succeeds: Forms{{"has closed its connection", "已关闭连接"}, {"closed", "已关闭连接"}},
	})
	Renew = add(Verb{
		Name: "renew", Traits: Renews | CanBeRefused,
		Summary:     "renew the lease explicitly",
		Example:     "at 1100ms renew",
		Plan:        i18n.New("renew", "续期"),
		Begins:      Forms{{"wants to renew %s", "准备为 %s 续期"}, {"renews %s", "续期"}, {"renews", "续期"}},
		Succeeds:    Forms{{"has renewed %s", "已为 %s 续期"}, {"renewed", "已续期"}},
		Doing:       i18n.New("renews", "正在续期"),
		ChineseNoun: "续期",
	})
	Work = add(Verb{
		Name: "work", Traits: Works | NeedsLock,
		Args:    []Arg{{Name: "D", Type: TypeDuration}},
		Options: []Arg{{Name: "per-file", Type: TypeDuration}},
		Flags:   []string{"until-lost", "fail"},
		Label:   true,
		Summary: "work under the lock. TEXT names the work in pictures and sentences. With `until-lost`, the work " +
			"stops and fails when the lease ends. With `fail`, it fails after D, and the client continues with " +
			"its next step. With `per-file`, the work is to copy files that each take this long, and it can stop " +
			"only between two files",
		Example:     "work 400ms until-lost",
		Plan:        i18n.New("work %s", "执行业务 %s"),
		Begins:      Forms{{"starts %s of work", "开始执行业务，耗时 %s"}, {"works %s", "执行 %s"}, {"works", "执行"}},
		Succeeds:    workDone,
		Doing:       i18n.New("works", "执行中"),
		ChineseNoun: "执行",
	})
	Do = add(Verb{
		Name: "do", Traits: Wraps | Waits,
		Args:     []Arg{{Name: "D", Type: TypeDuration}},
		Options:  []Arg{onLock},
		Flags:    []string{"fail"},
		Summary:  "lock.Do: acquire, work, and always release; with `fail`, the work fails",
		Example:  "do 400ms fail",
		Plan:     i18n.New("work %s under the lock", "加锁执行 %s"),
		Begins:   Forms{{"wants to do %s of work under the lock", "准备加锁，执行 %s 的业务"}, {"do %s", "加锁执行"}, {"do", "加锁执行"}},
		Succeeds: workDone,
	})
	Read = add(Verb{
		Name: "read", Traits: Reads,
		Args:        []Arg{{Name: "NAME", Type: TypeResource}},
		Summary:     "read the value of a resource",
		Example:     "read stock",
		Plan:        i18n.New("read %s", "读取 %s"),
		Begins:      Forms{{"wants to read %s", "准备读取 %s"}, {"reads %s", "读取"}, {"reads", "读取"}},
		Succeeds:    Forms{{"has read %s", "已读取 %s"}, {"ok", "完成"}},
		Doing:       i18n.New("reads", "正在读取"),
		ChineseNoun: "读取",
	})
	Write = add(Verb{
		Name: "write", Traits: Writes | Overwrites | NeedsLock | CanBeRefused,
		Args:        []Arg{{Name: "NAME", Type: TypeResource}},
		Assign:      true,
		Summary:     "write a value to a resource, with the fencing token, if any, of the lock that was taken last",
		Example:     "write stock=0",
		Plan:        i18n.New("set %s to %s", "把 %s 设为 %s"),
		Begins:      Forms{{"wants to write to %s", "准备写入 %s"}, {"writes", "写入"}},
		Succeeds:    Forms{{"learns that its write was accepted", "写入成功"}, {"accepted", "完成"}, {"ok", "完成"}},
		Doing:       i18n.New("writes", "正在写入"),
		ChineseNoun: "写入",
	})
	Take = add(Verb{
		Name: "take", Traits: Writes | NeedsLock | CanBeRefused,
		Args:        []Arg{{Name: "NAME", Type: TypeResource}},
		Summary:     "decrement a resource if the last value read was above zero",
		Example:     "take stock",
		Plan:        i18n.New("take one from %s", "从 %s 扣减一个"),
		Begins:      Forms{{"wants to take one from %s", "准备从 %s 扣减一个"}, {"takes one", "扣减"}},
		Succeeds:    Forms{{"has taken one from %s", "已从 %s 扣减一个"}, {"has taken one", "已扣减"}, {"ok", "已扣减"}},
		Doing:       i18n.New("takes one", "正在扣减"),
		ChineseNoun: "扣减",
	})
	Change = add(Verb{
		Name: "change", Traits: Writes | NeedsLock,
		Args:   []Arg{{Name: "NAME", Type: TypeResource}},
		Assign: true,
		Summary: "add a number, such as -1 or +1, to a resource; for a database row, the client reads it and writes " +
			"the sum",
		Example:     "change stock=-1",
		Plan:        i18n.New("change %s by %s", "给 %s 加上 %s"),
		Begins:      Forms{{"wants to change %s", "准备修改 %s"}, {"changes %s", "修改"}, {"changes", "修改"}},
		Succeeds:    Forms{{"learns that its change was accepted", "修改成功"}, {"accepted", "完成"}, {"ok", "完成"}},
		Doing:       i18n.New("changes the value", "正在修改"),
		ChineseNoun: "修改",
	})
	CleanUp = add(Verb{
		Name: "clean-up",
		Args: []Arg{{Name: "D", Type: TypeDuration}},
		Summary: "delete the rows of locks that have been free or expired for D, if the kind of lock has a clean-up " +
			"job",
		Example: "clean-up 1m",
		Plan:    i18n.New("clean up", "清理"),
		Doing:   i18n.New("cleans up", "正在清理"),
	})
	Stop = add(Verb{
		Name: "stop", Traits: Returns,
		Summary: "return early, as from a function with deferred clean-up: the remaining steps are skipped, but the " +
			"`release` of a lock that the client holds runs at once",
		Example:     "stop",
		Plan:        i18n.New("return early", "提前返回"),
		Begins:      Forms{{"returns early", "提前返回"}, {"returns", "返回"}},
		Succeeds:    Forms{{"has returned early", "已提前返回"}, {"returned", "已返回"}},
		ChineseNoun: "返回",
	})
	Fail = add(Verb{
		Name: "fail", Traits: Ends,
		Summary: "the work fails, and the client ends without clean-up. Its process lives on, and believes in its lock " +
			"until the lease ends; a watchdog keeps renewing it",
		Example: "fail",
		Plan:    i18n.New("fail", "失败"),
		Begins:  Forms{{"fails and ends without clean-up", "业务失败，没做清理就结束了"}, {"fails", "失败"}},
	})
	Exit = add(Verb{
		Name: "exit", Traits: Ends,
		Summary:     "the process exits cleanly, and its background tasks end",
		Example:     "exit",
		Plan:        i18n.New("exit", "退出"),
		Begins:      Forms{{"exits", "退出"}},
		ChineseNoun: "退出",
	})
	Crash = add(Verb{
		Name: "crash", Traits: Ends,
		Summary:     "the process dies immediately",
		Example:     "crash",
		Plan:        i18n.New("crash", "崩溃"),
		Begins:      Forms{{"crashes", "崩溃"}},
		ChineseNoun: "崩溃",
	})
)
