package diagnosis

import (
	"cmp"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Mistake is a kind of cause, with its cure. The cure never asks for something that such a run shows the lock to have.
type Mistake struct {
	// Name is stored in an exercise's folder.
	Name string
	// Hints has at least one text. The first suits any lock. Further ones are for a learner's lock on Redis, and
	// the last of those gives the fix.
	Hints []i18n.Text

	// Silent means that the run shows only a missing request. An earlier run in the same process may be to blame.
	Silent bool

	onRedis, onZooKeeper string // lessons; the first serves the other stores too
}

// Lesson returns the beginning of the ID of a lesson about the mistake, or "".
func (m *Mistake) Lesson(store trace.Family) string {
	if store == trace.FamilyZooKeeper {
		return cmp.Or(m.onZooKeeper, m.onRedis)
	}
	return m.onRedis
}

var mistakes []*Mistake

// Named returns the mistake with a name, or nil.
func Named(name string) *Mistake {
	if i := slices.IndexFunc(mistakes, func(m *Mistake) bool { return m.Name == name }); i >= 0 {
		return mistakes[i]
	}
	return nil
}

func mistake(name, onRedis, onZooKeeper string, hints ...i18n.Text) *Mistake {
	m := &Mistake{Name: name, Hints: hints, onRedis: onRedis, onZooKeeper: onZooKeeper}
	mistakes = append(mistakes, m)
	return m
}

func silent(m *Mistake) *Mistake {
	m.Silent = true
	return m
}

// Fixes that several mistakes share.
var (
	takeWithNX = i18n.New("Take the lock with SET and its option NX, and nothing else. It answers nil if the key exists.",
		"只用一条带 NX 选项的 SET 加锁。key 已存在时，它返回 nil。")
	takeScript = i18n.Sprintf("Take the lock with: %v", "加锁脚本：%v",
		"if redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) then return redis.call('INCR', KEYS[2]) end return 0")
	renewScript = i18n.Sprintf("Renew with: %v", "续期脚本：%v",
		"if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('PEXPIRE', KEYS[1], ARGV[2]) end return 0")
	releaseScript = i18n.Sprintf("Release with: %v", "释放脚本：%v",
		"if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0")
	timerFromSending = i18n.New(
		"Note the time before you send each request. If it succeeds, set a timer to report the loss one TTL after that time.",
		"每次发请求之前先记下时间。请求成功后，把定时器设为从该时间起一个 TTL，到点就通知锁已丢失。")
)

// Mistakes in any request.
var (
	wrongRequest = mistake("wrong-request", "", "", i18n.New(
		"The request itself is wrong. Check its spelling, the order and types of its arguments, and a script's number of keys.",
		"请求本身写错了。请检查拼写、参数的顺序和类型，以及脚本声明的 key 个数。"))
	unknownScript = mistake("unknown-script", "", "", i18n.New(
		"Redis forgets its scripts when it restarts. After NOSCRIPT, send the script itself with EVAL.",
		"Redis 重启后会丢掉已加载的脚本。收到 NOSCRIPT 时，要改用 EVAL 发送脚本本身。"))
	blocks = silent(mistake("blocks", "", "", i18n.New(
		"Look for what the call waits for: a loop, a sleep, a join, a mutex, or a thread's function that you call rather than pass.",
		"请找出这个调用在等什么：循环、休眠、join、互斥锁，或者本该交给线程、却被直接调用的函数。")))
	wrongKey = mistake("wrong-key", "", "", i18n.New(
		"Every request about the lock should name the key that the acquire has created.", "操作这把锁的每个请求，都要用加锁时创建的那个 key。"))
	changedID = mistake("changed-id", "redis/03", "", i18n.New(
		"Renew and release with the id that the acquire has stored.", "续期和释放都要带上加锁时存入的那个 id。"), i18n.New(
		"Make the id once, and keep it in a field of this lock. Do not make it again, derive it from the current thread, or share it in a static field.",
		"id 只生成一次，保存在这个锁对象的字段里。不要重新生成，不要取自当前线程，也不要放在静态字段里。"))
	wrongComparison = mistake("wrong-comparison", "redis/03", "", i18n.New(
		"Check the script's comparison, and that each of KEYS and ARGV is the argument that you mean.",
		"请检查脚本里的比较条件，以及 KEYS 和 ARGV 的每一项是不是你想传的参数。"))
	wrongUnit = mistake("wrong-unit", "redis/06", "", i18n.New(
		"A request should set the lease to the TTL. Check its unit, and that it sets the time rather than adds to it.",
		"请求应当把过期时间设为 TTL。请检查时间单位，并确认是重置过期时间，而不是累加。"), i18n.New(
		"PX and PEXPIRE take milliseconds. EX and EXPIRE take seconds.", "PX 和 PEXPIRE 的单位是毫秒，EX 和 EXPIRE 的单位是秒。"))
)

// Mistakes in taking the lock.
var (
	falseGrant = mistake("false-grant", "redis/25", "zookeeper/04", i18n.New(
		"An acquire should report success only after the store has granted the lock. A refusal, an error and a timeout all mean no.",
		"只有锁服务确认了，加锁才能返回成功。被拒绝、报错和超时都要按没拿到锁处理。"))
	acceptsOldGrant = mistake("accepts-old-grant", "redis/24", "zookeeper/05", i18n.New(
		"After a long wait or an outage, an acquire should make sure that its grant is still valid before it reports success.",
		"等待很久或者经历故障之后，加锁要先确认锁仍然有效，再返回成功。"))
	usesOldSession = mistake("uses-old-session", "zookeeper/05", "", i18n.New(
		"A node ends with the session that has created it. After a change of session, a waiter should create a new node.",
		"节点会随创建它的会话一起消失。会话更换之后，等待者要重新创建节点。"))
	acquireSendsNothing = silent(mistake("acquire-sends-nothing", "", "", i18n.New(
		"Look for a path on which the acquire returns before its request, such as a flag or a mutex that an earlier call has left set.",
		"请检查加锁时是不是有分支没发请求就返回了，比如之前的调用留下了没有复位的标志或互斥锁。")))
	misreadsGrant = mistake("misreads-grant", "", "", i18n.New(
		"Check the type and the value that you compare the reply with, and that a script returns its result.",
		"请检查用来和返回值比较的那个值，类型和内容是否都对，并确认脚本返回了结果。"))
	refusesFreeLock = mistake("refuses-free-lock", "", "", i18n.New(
		"Something other than the lock's key refuses the attempt. Check the request's condition, and what the last holder has left behind.",
		"挡住加锁的并不是锁的 key。请检查请求里的条件，以及上一个持有者留下了什么。"))
	waits = mistake("waits", "", "", i18n.New(
		"A single attempt should return at once if the lock is taken. The caller does the waiting.",
		"单次加锁发现锁被占用时，要立即返回。等待由调用方负责。"))
	overwritesKey = mistake("overwrites-key", "redis/01", "", i18n.New(
		"An acquire should write the key only if it does not exist.", "加锁时，只有 key 不存在才能写入。"), takeWithNX)
	takesInTwoSteps = mistake("takes-in-two-steps", "redis/01", "", i18n.New(
		"Another client can come between two requests. Test and take the lock in one step on the server.",
		"两个请求之间可能插入别的客户端。判断和加锁必须在服务端一步完成。"), takeWithNX)
	trustsOwnClock = mistake("trusts-own-clock", "database/03", "", i18n.New(
		"Only the store's clock should end a lease, never a client's time of day.", "锁是否过期要以锁服务的时钟为准，不能依赖客户端的系统时间。"))
	noExpiry = mistake("no-expiry", "redis/01", "zookeeper/01", i18n.New(
		"A process can die after any request, so the request that writes the key should also make it expire.",
		"进程可能在任何一个请求之后崩溃，所以写入 key 的请求必须同时设置过期时间。"), i18n.New(
		"A separate EXPIRE may never be sent. Write the key and its TTL, in milliseconds, with one command: SET key value NX PX ttl",
		"单独的 EXPIRE 可能来不及发出。请用一条命令同时写入 key 和过期时间（单位是毫秒）：SET key value NX PX ttl"))
	sameID = mistake("same-id", "redis/03", "", i18n.New(
		"An id should tell each hold from all others. Store a new random one for each attempt.",
		"id 要能区分每一次持锁，所以每次加锁都要生成新的随机 id。"), i18n.New(
		"Make a random UUID for each lock object. Two processes can have the same thread id, and all threads share a static id.",
		"给每个锁对象生成一个随机 UUID。不同进程的线程 id 可能相同，而静态 id 是所有线程共用的。"))
	asksAfterFailure = mistake("asks-after-failure", "redis/26", "zookeeper/12", i18n.New(
		"A failed attempt should stop asking for the lock.", "加锁失败后，不要再继续抢锁。"))
	leavesFailedAttempt = mistake("leaves-failed-attempt", "redis/26", "zookeeper/12", i18n.New(
		"A failed attempt should remove what it wrote, and retry if the removal fails.", "加锁失败后要清理可能已经写入的记录，清理失败就重试。"))
	missesAnswer = mistake("misses-answer", "redis/26", "zookeeper/06", i18n.New(
		"After a lost answer, a client should ask the store what its request has done.", "响应丢失时，请求可能已经生效，所以要向锁服务查询结果。"))
	missesWakeUp = mistake("misses-wake-up", "redis/20", "zookeeper/07", i18n.New(
		"A waiter should look again once it has begun to listen, after every broken connection, and from time to time.",
		"注册监听之后、每次连接中断之后，以及每隔一段时间，等待者都要重新检查锁的状态。"))
)

// Mistakes in releasing the lock.
var (
	blindRelease = mistake("blind-release", "redis/02", "", i18n.New(
		"Whatever removes the lock should check its owner in the same step on the server, by an id that no other client has.",
		"删除锁之前要校验持有者的唯一标识，而且校验和删除必须在服务端原子执行。"), releaseScript)
	releasesInTwoSteps = mistake("releases-in-two-steps", "redis/03", "", i18n.New(
		"The owner can change between two requests. Compare and delete in one step on the server.",
		"两个请求之间，持有者可能已经换了。比较和删除必须在服务端一步完成。"), releaseScript)
	ignoresOwner = mistake("ignores-owner", "redis/03", "", i18n.New(
		"The lock reads the key's owner, and then acts although that is another client. Check the comparison, and move it to the server.",
		"锁读到了 key 的持有者，明知是别人却还是动了手。请检查比较条件，并把它放到服务端执行。"))
	usesOthersID = mistake("uses-others-id", "redis/03", "", i18n.New(
		"Each hold should keep its own id, and neither read it back from the store nor share its variable.",
		"每次持锁都要自己保存 id，不能从锁服务里读回来，也不能和别人共用一个变量。"))
	releaseSendsNothing = silent(mistake("release-sends-nothing", "redis/07", "zookeeper/12", i18n.New(
		"A release should leave nothing in the store. Look for a path on which it returns before its request.",
		"释放锁要把锁服务里的记录清理干净。请检查是不是有分支没发请求就返回了。")))
	releaseOnlyReads = mistake("release-only-reads", "redis/03", "", i18n.New(
		"The release has read its own key, and has not recognised it. Check that both sides of the comparison have the same type and value.",
		"释放锁时读到了自己的 key，却没有认出来。请检查比较的两边，类型和内容是否都相同。"), i18n.New(
		"The reply is a string. It equals neither a UUID object nor bytes, and Java compares strings with equals, not ==.",
		"返回值是字符串，它既不等于 UUID 对象，也不等于 bytes；Java 里比较字符串要用 equals，不能用 ==。"))
	releaseLeavesKey = mistake("release-leaves-key", "redis/07", "zookeeper/12", i18n.New(
		"A release should leave nothing in the store. Check the condition under which it deletes, such as a count of holds.",
		"释放锁要把锁服务里的记录清理干净。请检查删除的条件，比如重入计数。"))
	releaseGivesUp = mistake("release-gives-up", "redis/07", "zookeeper/12", i18n.New(
		"A release should try again if its request fails.", "释放锁的请求失败了，要重试。"))
	lateOwnRelease = mistake("late-own-release", "redis/03", "", i18n.New(
		"A release should compare an id that is new for each hold.", "释放时要校验唯一标识，而且每次加锁都要换一个标识。"))
	innerRelease = mistake("inner-release", "redis/08", "", i18n.New(
		"If a holder takes the lock twice, only its last release should remove it.", "重入之后，只有最后一次释放才能删锁。"))
	removesOwnLock = mistake("removes-own-lock", "redis/23", "zookeeper/05", i18n.New(
		"A holder that removes its lock and goes on working has no protection. It should keep the lock, or stop the work first.",
		"持有者删掉了自己的锁，业务却还在执行。要么继续持锁，要么先中止业务再删锁。"))
)

// Mistakes in renewing the lease.
var (
	neverRenews = silent(mistake("never-renews", "redis/05", "", i18n.New(
		"A watchdog should renew in the background after each third of the TTL. If you have one, check that it starts, and the unit of its sleep.",
		"看门狗要在后台每隔 TTL 的三分之一续期一次。如果已经写了看门狗，请检查它有没有启动，以及休眠时间的单位。"), i18n.New(
		"A new watchdog needs three things: it renews only while the key has your id, it survives a failed request, and it stops at the release.",
		"新写看门狗要注意三点：value 还是自己的 id 才续期；请求出错后不能退出；释放锁时要停掉。"), renewScript))
	renewsOnlyFirstHold = mistake("renews-only-first-hold", "redis/23", "zookeeper/05", i18n.New(
		"Each hold should start its renewals afresh, however the last call has ended.", "不管上一次调用结果如何，每次加锁成功都要重新启动续期。"))
	stopsRenewing = mistake("stops-renewing", "redis/23", "zookeeper/05", i18n.New(
		"A watchdog should go on until the release. Check that it repeats, and that no reply or exception ends it.",
		"看门狗要一直运行到释放锁。请检查它是否会重复执行，以及有没有哪个返回值或异常让它退出了。"))
	stopsAfterFailure = mistake("stops-after-failure", "redis/23", "zookeeper/05", i18n.New(
		"After a failed renewal, a watchdog should try again while the lease lasts.", "续期失败后，只要锁还没过期，看门狗就要继续尝试。"), i18n.New(
		"Catch the client's error around each renewal, and go on with the next. An uncaught one ends the thread, or the scheduled task.",
		"每次续期都要捕获客户端抛出的异常，然后继续下一次。异常没有捕获，线程或定时任务就会终止。"))
	renewsLate = mistake("renews-late", "redis/05", "", i18n.New(
		"A renewal should come well before the lease ends. Derive its interval from the TTL: a third is usual.",
		"续期要在锁过期之前留足余量。间隔要由 TTL 算出，通常取三分之一。"))
	renewalOnlyReads = mistake("renewal-only-reads", "redis/06", "", i18n.New(
		"The watchdog has read its own key, and has not recognised it. Check the comparison, and move it to the server.",
		"看门狗读到了自己的 key，却没有认出来。请检查比较条件，并把它放到服务端执行。"), renewScript)
	blindRenewal = mistake("blind-renewal", "redis/06", "", i18n.New(
		"A renewal should check the owner in the same step on the server.", "校验持有者和续期必须在服务端原子执行。"), renewScript)
	renewsInTwoSteps = mistake("renews-in-two-steps", "redis/06", "", i18n.New(
		"The owner can change between two requests. Compare and renew in one step on the server.",
		"两个请求之间，持有者可能已经换了。比较和续期必须在服务端一步完成。"), renewScript)
	recreatesKey = mistake("recreates-key", "redis/06", "", i18n.New(
		"If the key is gone, another client may have held the lock meanwhile. A renewal should report that loss, and never take the lock again.",
		"key 没了，说明别人可能已经拿到过锁。续期时发现这种情况要通知业务，不能重新加锁。"))
	renewsWhenDone = mistake("renews-when-done", "redis/07", "", i18n.New(
		"Renewal should stop after every release and every failed attempt, however the call has ended.",
		"只要调用过释放，或者加锁失败，就要停止续期，无论调用成功还是出错。"), i18n.New(
		"Start the watchdog only after a grant, and stop it before you send the release, which may throw.",
		"拿到锁之后才启动看门狗；发出释放请求之前就先停掉它，因为这个请求可能抛出异常。"))
	movesDeadline = mistake("moves-deadline", "redis/06", "zookeeper/05", i18n.New(
		"A holder should move its deadline only if the store has confirmed the renewal.", "锁服务确认续期成功后，持有者才能延长本地记录的过期时间。"))
)

// Mistakes in reporting a loss.
var (
	neverWarns = mistake("never-warns", "redis/23", "zookeeper/05", i18n.New(
		"A holder that cannot reach the store gets no refusal. It should report the loss by its own clock, before its lease ends.",
		"持有者连不上锁服务时，也就收不到拒绝。它要靠本地计时，在锁过期之前通知业务。"), i18n.New(
		"A renewal can hang for 2 s and then fail, so the deadline needs a timer that does not share the watchdog's thread.",
		"续期请求可能卡住 2 s 才报错，所以到期判断要另用一个定时器，不能和看门狗共用线程。"), timerFromSending)
	warnsLate = mistake("warns-late", "redis/23", "zookeeper/05", i18n.New(
		"The warning should come before the lease ends. Check the length of its deadline, and that it waits neither for a request nor for the next renewal.",
		"丢锁通知要赶在锁过期之前。请检查期限的长短，并确认通知既不用等某个请求返回，也不用等下一轮续期。"), i18n.New(
		"A renewal can hang for 2 s. Give the deadline a thread of its own, and let it end one TTL after the last successful request was sent.",
		"续期请求可能卡住 2 s。请让到期判断独占一个线程，期限从最近一次成功的请求发出时算起，长度为一个 TTL。"))
	countsFromReply = mistake("counts-from-reply", "redis/24", "zookeeper/05", i18n.New(
		"Check two things: that the deadline counts from when the request was sent, and that the warning never waits behind a request that hangs.",
		"请检查两点：期限是不是从发出请求时算起；丢锁通知会不会被卡住的请求挡住。"))
	ignoresRefusal = mistake("ignores-refusal", "redis/06", "zookeeper/05", i18n.New(
		"A renewal that does not find the holder's own grant should tell the holder at once.", "续期时发现锁已经不是自己的，要立即通知持有者。"))
	misreadsRenewal = mistake("misreads-renewal", "redis/06", "", i18n.New(
		"Check the type and the value that you compare a renewal's reply with, and that a script returns its result.",
		"请检查用来和续期返回值比较的那个值，类型和内容是否都对，并确认脚本返回了结果。"))
	givesUpEarly = mistake("gives-up-early", "redis/23", "", i18n.New(
		"A failed request is no loss while the lease lasts. Try again, and report the loss only when the lease ends.",
		"只要锁还没过期，请求失败就不等于丢锁。请继续重试，到锁过期时才通知业务。"))
	staleTimer = mistake("stale-timer", "redis/23", "", i18n.New(
		"Each successful renewal should move the deadline, and cancel the timer for the old one.",
		"每次续期成功都要推迟期限，并取消原来的定时器。"))
	earlyTimer = mistake("early-timer", "redis/23", "", i18n.New(
		"The loss should be reported when the lease ends. Check the unit of that delay, and that you pass the callback rather than call it.",
		"锁过期时才应当通知业务。请检查延时的单位，并确认是把回调传了进去，而不是直接调用了它。"))
	renewsAfterUnlock = mistake("renews-after-unlock", "redis/07", "", i18n.New(
		"Check that the release stops the watchdog, and that the watchdog notices even if it is asleep just then.",
		"请确认释放锁时停掉了看门狗，而且看门狗即使当时正在休眠，醒来后也不会再续期。"))
	timerAfterUnlock = mistake("timer-after-unlock", "redis/07", "", i18n.New(
		"A release should cancel the timer that reports a loss, and must not report one itself.",
		"释放锁时要取消负责丢锁通知的定时器，释放本身也不能触发通知。"))
)

// Mistakes in fencing tokens.
var (
	noToken = mistake("no-token", "fencing/01", "", i18n.New(
		"The storage can refuse a late write only if each holder has a higher token than all before it.",
		"每个持有者的 token 都比之前的大，存储才能拒绝迟到的写入。"), i18n.New(
		"Clients' clocks differ, so count in Redis, in a second key that never expires. Count in the same step that takes the lock.",
		"各客户端的时钟不一致，所以要在 Redis 里另用一个永不过期的 key 计数，而且计数和加锁必须是同一个原子操作。"), takeScript)
	dropsToken = mistake("drops-token", "fencing/01", "", i18n.New(
		"The store counts the tokens, but the holder never gets its own. Return the count from the request, and keep it as the lock's token.",
		"锁服务已经在计数，持有者却没有拿到自己的 token。请让请求返回计数结果，并把它保存为锁的 token。"))
	localToken = mistake("local-token", "fencing/01", "", i18n.New(
		"Clients share neither clocks nor variables, so only a counter in the store can order their tokens.",
		"各客户端的时钟和变量互不相通，只有锁服务里的计数器才能给 token 排序。"))
	noCounter = mistake("no-counter", "fencing/01", "", i18n.New(
		"All clients should take their tokens from one counter in the store.", "所有客户端的 token 都要取自锁服务里的同一个计数器。"), takeScript)
	losesCounter = mistake("loses-counter", "fencing/01", "", i18n.New(
		"The counter should outlive every lock: never delete it, and give it no expiry.", "计数器要一直保留：不能删除，也不能设置过期时间。"))
	tokenInTwoSteps = mistake("token-in-two-steps", "fencing/01", "", i18n.New(
		"Another client can come between two requests. The store should give the token in the same step as the lock.",
		"两个请求之间可能插入别的客户端。token 要由锁服务在加锁时原子生成。"), takeScript)
)
