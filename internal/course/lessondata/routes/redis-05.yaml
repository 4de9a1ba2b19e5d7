route: [run meet, code lease, attack, mend, code renewal, fix, run crash]

scenario: |
  store redis
  lock lock:order:1
  check one-at-work mutual-exclusion eventual-release
  param kind=redis/plain ttl=30s lease-time=30s renew=off poll=10s
  until 104s
  variant meet
  variant move
  variant longer ttl=60s
  variant fixed renew=on
  variant rematch renew=on
  variant crash renew=on
  client A when variant=meet,move,longer,rematch,crash: acquire; work {dial}; release
  client A when variant=fixed: acquire lease=$lease-time; work {dial}; release
  client B: at 1s acquire; work 9s; release
  fault crash A at 42s when variant=crash
dial:
  label: [A works for, A 工作]
  values: 10s 15s 20s 25s 30s 35s 40s 45s 50s 55s 60s 65s 70s 75s 80s 85s
axis: [104s 100]
rule: one-at-work
goal: [Make A and B work at once., 让 A 和 B 同时工作。]
question: ["When do A and B work at once?", A 和 B 什么时候会同时工作？]
ask: ["A's lease ended in the middle of its work. Which change stops that?", A 还没做完，租约就到期了。哪个改法能阻止它？]

sheets:
  lease:
    title: [The lease is set once, 租约只设置一次]
    blocks:
      - caption: ["Lock, with a lease", 加锁，带上租约]
        of: A
        text: "SET lock:order:1 A#1 NX PX 30000"
      - caption: ["After the work: the script release.lua from the last lesson", 做完之后：上一课的脚本 release.lua]
        of: impl/plain/internal/redis3/lock.go
        text: |
          if redis.call("GET", KEYS[1]) == ARGV[1]
          then return redis.call("DEL", KEYS[1]) end
    say:
      - A uses the library's default lease, `ttl`. A caller can instead set a hard limit, a **fixed lease**. Both are chosen before anybody knows how long the work will take.
      - A 的租约来自库的设置 `ttl`。调用方也可以定一个硬性上限，叫**固定租期**。两者都得事先定下，那时还不知道工作要做多久。
  renewal:
    title: [The watchdog, 看门狗]
    blocks:
      - caption: ["After locking, start it in the background", 加锁之后，在后台启动它]
        run: rematch
        of: impl/plain/internal/redis4/lock.go
        text: go l.watchdog(held, ours, func() { stop(ErrLost) })
      - caption: ["A third of the TTL after its last request was sent, it renews", 上次请求发出（sent）后，过三分之一个 TTL 就续期]
        run: rematch
        of: impl/plain/internal/redis4/lock.go
        text: |
          for sleepUntil(ctx, ours.sent.Add(l.TTL/3)) {
            ours.sent = time.Now()
            err := l.renew(ctx, ours) … }
      - caption: ["renew.lua: if the key is still ours, PEXPIRE sets its TTL to ARGV[2]", "renew.lua：键还是自己的，就用 PEXPIRE 把 TTL 设回 ARGV[2]"]
        run: rematch
        of: impl/plain/internal/redis4/lock.go
        text: |
          if redis.call("GET", KEYS[1]) == ARGV[1]
          then return redis.call("PEXPIRE", KEYS[1], ARGV[2]) end
    say:
      - "Without the first line, the lease is fixed: nothing renews it. Redisson, the usual Java library, leaves its watchdog out when you pass a `leaseTime`."
      - 去掉第一行，就成了固定租期，没有人续期。常用的 Java 库 Redisson 只要收到 `leaseTime`，就不启动看门狗。

results:
  - if: breaks
    say:
      - A's lease ends after {$ttl}, and its work goes on. From {B.acquire.at} on, B works too.
      - A 的租约在 {$ttl} 后到期，工作却还在继续。从 {B.acquire.at} 起，B 也在工作。
    claims: A.sends[renew.lua] = 0; B.acquire.at > {$ttl}; A.work.at > {B.acquire.at}
  - if: A.release = not-held
    say:
      - A's lease ends just before its work does. That goes unpunished only because B does not ask in that moment.
      - A 的租约恰好在做完之前到期。没出事，只是因为 B 那一刻没来问。
    claims: A.work.at > {$ttl}; B.acquire.at > {A.work.at}
  - if: A.sends[renew.lua] > 0
    say:
      - The watchdog keeps refilling the lease, so A has the lock for all {dial}. B gets it afterwards.
      - 看门狗不断把租约续满，这 {dial} 里锁一直在 A 手里。之后才轮到 B。
    claims: A.release = ok; B.acquire.at > {A.release.at}
  - say:
      - A finishes within its lease of {$ttl}. B gets the lock afterwards.
      - A 在 {$ttl} 的租约内做完了，之后才轮到 B。
    claims: A.release.at < {$ttl}; B.acquire.at > {A.release.at}

rounds:
  meet:
    label: [all goes well, 一切顺利]
    shown: 15s
    stops:
      - at: start
        say:
          - A lock is there so that only one client works at a time. At first, A's job of {dial} fits its lease of {$ttl}.
          - 加锁是为了同一时间只有一个客户端在工作。起初，A 的工作只要 {dial}，{$ttl} 的租约够用。
        claims: holds; A.work.took = {dial}
      - at: B return acquire
        say:
          - A was done with time to spare, as the gauge of its lease in Redis's row shows. B starts only now.
          - 从 Redis 那一行的量表看得出，A 做完时租约还有富余。B 到现在才开始。
        claims: A.release = ok; A.release.at < {now}
  move:
    label: [one lease, 租约只设一次]
    shown: 55s
    stops:
      - at: redis expire
        say:
          - A needs {dial}, but its lease is over. Redis cannot tell a slow holder from a dead one, and deletes the key.
          - A 要做 {dial}，可租约已经到期。Redis 分不清持有者是慢了还是死了，直接删掉了键。
        claims: owner at {now} = none; A.work.at > {now}
      - at: broken
        say:
          - B gets the lock and starts, while A works on until {A.work.at}. Nothing interrupts A.
          - B 拿到锁开始工作，而 A 要一直做到 {A.work.at}。没有谁会打断 A。
        claims: owner at {now} = B; A.work = ok; A.work.at > {now}
  longer:
    label: [a longer lease, 加长租约]
    shown: 75s
  fixed:
    label: [renew + fixed lease, 续期加固定租期]
    shown: 55s
  rematch:
    label: [renew while working, 边工作边续期]
    shown: 55s
    stops:
      - at: redis exec A renew.lua
        say:
          - The watchdog renews, which fills the gauge back to {$ttl}. Renewals start it afresh; they do not add up.
          - 看门狗续期，租约回到 {$ttl}。续期是重新计时，不会累加。
        claims: ttl at {now} = {$ttl}
      - at: redis exec A release.lua
        say:
          - "{A.sends[renew.lua]} renewals carried the lease through your {dial} of work. The release also stops the watchdog."
          - "{A.sends[renew.lua]} 次续期让租约撑过了 {dial} 的工作。释放时，看门狗也随之停下。"
        claims: A.release = ok; A.sends[renew.lua] > 1; requests of A from {now} to end = 0
  crash:
    label: ["and if A crashes?", A 崩溃了呢？]
    shown: 75s
    stops:
      - at: A fault
        say:
          - Does a watchdog keep a dead holder's lock for ever? In this run A crashes at {now}, and its watchdog dies with it.
          - 看门狗会不会让死去的持有者永远占着锁？这次 A 在 {now} 崩溃，看门狗也跟着没了。
        claims: requests of A from {now} to end = 0
      - at: B return acquire
        say:
          - The key expired {$ttl} after the last renewal. So the lease can be short, however long the work is.
          - 键在最后一次续期的 {$ttl} 后过期。所以不管工作多长，租约都可以很短。
        claims: ttl at 40001ms = {$ttl}; owner at 70001ms = none; owner at {now} = B

patches:
  - label: ["renew, by restarting the TTL while A works", 续期，即在 A 工作时不断重置 TTL]
    rounds: [rematch]
    code:
      - {sign: "-", of: settings, text: renew = off}
      - {sign: "+", of: settings, text: renew = on}
    verdict:
      - "A background task now **renews** the lease: it restarts the TTL for as long as the work runs. Such a task is called a **watchdog**."
      - 现在有一个后台任务负责**续期**：只要工作还在进行，它就不断重置 TTL。这样的任务叫作**看门狗**。
  - label: ["renew, but ask for a fixed lease when locking", 续期，但加锁时指定固定租期]
    rounds: [fixed]
    code:
      - {sign: "+", of: settings, text: "renew = on\nlease-time = 30s"}
    verdict:
      - That looks like having both, but nothing changes. Here, as in many libraries, a lease whose length the caller has fixed is never renewed.
      - 看起来两全其美，其实什么也没变。和很多库一样，只要调用方指定了固定租期，这里就不再续期。
  - label: ["a longer lease, with more time to spare", 加长租约，多留些余量]
    rounds: [longer]
    code:
      - {sign: "-", of: settings, text: ttl = 30s}
      - {sign: "+", of: settings, text: ttl = 60s}
    verdict:
      - A lease of {$ttl} only moves the danger. And after a crash, everybody would wait twice as long.
      - 把租约加到 {$ttl} 只是把危险往后推。而且一旦崩溃，大家都要多等一倍的时间。
