first:
  - - '**Say:** "Our export usually takes seconds, and somebody chose its lock''s TTL with that in mind. Then the biggest customer signs up."'
    - '**这样讲**：“我们的导出任务平时几秒就跑完，锁的过期时间也是照这个定的。后来，来了一个数据量特别大的客户。”'
  - - '**Point at** the wedge: in the first run it runs out, and in the second the watchdog refills it.'
    - '**指出**：Redis 那一行的三角形。第一次它到头了，锁就过期；第二次看门狗不断把它续满。'
  - - '**If asked** "Why not a plain `PEXPIRE`?" Like a plain `DEL`, it never asks whose key that is. So a script renews only a key that is ours.'
    - '**有人问**：“直接 `PEXPIRE` 不行吗？”它和直接 `DEL` 一样，不管锁是谁的。所以要用脚本，只给自己的 key 续期。'
attack:
  - - '**Ask:** "A stops when Redis says that the key is not its own. How can we keep Redis from saying that?" Let three renewals fail, and then step B.'
    - '**提问**：“Redis 说 key 不是 A 的，A 就会停。怎样让 Redis 说不了这句话？”让续期连续失败三次，再让 B 走一步。'
  - - '**Usual wrong answer:** "One failed renewal is enough." The lease then still has 20 s, and the next renewal refills it.'
    - '**常见错答**：“续期失败一次就够了。”这时锁还剩 20 秒，下次续期又会续满。'
result:
  - - '**Point at** the wedge that runs out, then at the red end of A''s bar.'
    - '**指出**：先看 Redis 那一行，三角形到头，锁就过期了；再看 A 的横条末尾变红的那一段。'
  - - '**Ask:** "Who could have told A?" Nobody. A cannot reach Redis, so it has only its own clock.'
    - '**提问**：“谁能通知 A？”没有人。A 连不上 Redis，只能靠自己的时钟。'
vote:
  - - '**Point at** the moment at which the key expires. All three choices mean to stop A there; ask what each of them waits for.'
    - '**指出**：key 过期的那一刻。三种改法都想让 A 在这时停下，问大家：它们各自要先等到什么？'
  - - '**Usual wrong answer:** "c, since it uses the clock too." It looks only after a renewal has returned.'
    - '**常见错答**：“选 c，它也看时钟。”可它要等续期返回之后才看。'
b:
  - - '**Say:** "Three times 10 s is 30 s, if every failure comes at once. A request into a broken network fails only at its timeout."'
    - '**这样讲**：“三个 10 秒正好 30 秒，前提是每次都立即报错。可网络不通时，请求要等到超时才失败。”'
c:
  - - '**Say:** "The comparison is right, but it stands behind a call that can block. Nobody looks at the clock while that call waits."'
    - '**这样讲**：“判断本身没错，但它排在一个可能阻塞的调用后面。调用不返回，就没人看时钟。”'
fix:
  - - '**Point at** `time.AfterFunc`, which calls `lost` in a goroutine of its own. Only a good renewal puts it off.'
    - '**指出**：`time.AfterFunc`，它在单独的 goroutine 里调用 `lost`。只有续期成功才会把它推迟。'
  - - '**Ask:** "A crashes. Does its lock get renewed for ever?" No. The watchdog dies with the process, so the lock is free within 30 s.'
    - '**提问**：“A 崩溃后，锁会一直续下去吗？”不会。看门狗随进程一起退出，锁在 30 秒内就会过期。'
last:
  - - '**Say:** "Keep the lease short, renew it while you work, and stop the work when you can no longer renew."'
    - '**这样讲**：“过期时间设短一些，边执行边续期；续不上了，就停止业务。”'
  - - '**If asked** "Do redsync or bsm/redislock renew for me?" No. You call `Extend` or `Refresh` from your own goroutine, and cancel the work''s context when the lock is lost.'
    - '**有人问**：“redsync 和 bsm/redislock 会自动续期吗？”不会。要自己起 goroutine 调用 `Extend` 或 `Refresh`，丢锁时再取消业务的 context。'
  - - '**If asked** "Should one failed renewal stop the work?" Only if Redis says that the key is not yours. After a network error, retry until the lease runs out.'
    - '**有人问**：“续期失败一次就要停吗？”Redis 明确说锁不是你的，就停。如果只是网络错误，就继续重试，直到锁过期。'
  - - '**If asked** "What if the work hangs?" The watchdog keeps renewing. Give the work a deadline of its own.'
    - '**有人问**：“业务卡死了怎么办？”看门狗会一直续期，所以业务要有自己的超时。'
mistake:
  - - '**Point at** the 30 in `tryLock`: that is the lease.'
    - '**指出**：`tryLock` 的参数 30，这就是过期时间。'
  - - '**Ask:** "What would you change?" Leave out the 30, so that the watchdog runs.'
    - '**提问**：“你会怎么改？”去掉 30，看门狗才会生效。'
cure:
  - - '**Point at** `tryLock`, which has one number less.'
    - '**指出**：`tryLock` 少了一个参数。'
  - - '**If asked** "What does an interrupt do?" It can end `tryLock` while the request is on its way, so nobody unlocks. If the thread can be interrupted, use `tryLockAsync` and `join`.'
    - '**有人问**：“线程被中断会怎样？”加锁请求已经发出，`tryLock` 却因中断退出，就没人释放锁了。线程可能被中断时，改用 `tryLockAsync` 加 `join`。'
