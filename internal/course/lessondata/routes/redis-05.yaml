route: [run meet, attack, mend, code lease, code renewal, fix, run crash]

scenario: |
  store redis
  lock lock:order:1
  check one-at-work mutual-exclusion eventual-release only-owner-renews
  param kind=redis/plain ttl=30s renew=off poll=10s
  until 104s
  variant meet
  variant move
  variant longer ttl=60s
  variant blind kind=redis/plain/renew-without-owner
  variant blind-evicted kind=redis/plain/renew-without-owner
  variant rematch renew=on
  variant evicted renew=on
  variant crash renew=on
  client A: acquire; work {dial}; release
  client B when variant=meet,move,longer,blind,rematch,crash: at 1s acquire; work 9s; release
  client B when variant=blind-evicted,evicted: at 16s acquire; work 85s; release
  fault evict lock:order:1 from redis at 15500ms when variant=blind-evicted,evicted
  fault crash A at 42s when variant=crash
dial:
  label: [A works for, A 工作]
  values: 10s 15s 20s 25s 30s 35s 40s 45s 50s 55s 60s 65s 70s 75s 80s 85s
axis: [104s 100]
rule: one-at-work
edge: true
goal: ["What is the shortest job that makes A and B work at once?", A 最少工作多久，就会和 B 同时工作？]
question: ["When do A and B work at once?", A 和 B 什么时候会同时工作？]
ask: ["A's lease ended in the middle of its work. Which change stops that?", A 还没做完，租约就到期了。哪个改法能阻止它？]

sheets:
  lease:
    title: ["The lock's entry point: lock, work, release", 锁的入口：加锁、工作、释放]
    blocks:
      - run: rematch
        of: impl/plain/internal/redis4/lock.go
        since: impl/plain/internal/redis3/lock.go
        whole: [Do]
    say:
      - "`go` starts the watchdog in the background. `held` is a stop signal, like a thread's interrupt flag: it tells the work that the lock is lost, and the watchdog that the work is done."
      - "`go` 在后台启动看门狗。`held` 是停止信号，类似线程的中断标志：锁丢了，它通知工作停下；工作做完了，它通知看门狗停下。"
  renewal:
    title: [The loop that renews, 负责续期的循环]
    blocks:
      - run: rematch
        of: impl/plain/internal/redis4/lock.go
        whole: [watchdog]
    say:
      - It renews after each third of the TTL, so one failure is harmless. A timer reports the loss one TTL after the last good request was **sent**, since Redis may start counting right then.
      - 每过三分之一个 TTL 续期一次，所以失败一次也不要紧。从上一个成功的请求**发出**算起满一个 TTL，定时器就报告锁已丢失，因为 Redis 可能从那一刻就开始计时了。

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
          - A lock is there so that only one client works at a time. But A's lease of {$ttl} is chosen before anybody knows how long its job takes.
          - 加锁是为了同一时间只有一个客户端在工作。可定下 {$ttl} 的租约时，谁也不知道 A 的工作要做多久。
        claims: holds
  move:
    label: [one lease, 租约只设一次]
    shown: 55s
    stops:
      - at: broken
        say:
          - Redis cannot tell a slow holder from a dead one, so it deleted the key. B starts, while A works on until {A.work.at}.
          - Redis 分不清持有者是慢了还是死了，直接删掉了键。B 开始工作，而 A 要一直做到 {A.work.at}。
        claims: owner at {now} = B; A.work = ok; A.work.at > {now}
  longer:
    label: [a longer lease, 加长租约]
    shown: 75s
  blind:
    label: [renew blindly, 不看主人就续期]
    shown: 55s
  blind-evicted:
    label: [renew blindly, 不看主人就续期]
    question: ["Redis loses A's key, and B locks. When does A renew B's lock?", Redis 弄丢了 A 的键，B 加了锁。A 什么时候会给 B 的锁续期？]
    rule: only-owner-renews
    shown: 55s
    results:
      - if: breaks
        say:
          - Redis ran out of memory and dropped A's key. A now renews B's, so A works on for all {dial}, and suspects nothing.
          - Redis 内存不足，丢掉了 A 的键。A 续的是 B 的键，于是 A 做满了 {dial}，毫无察觉。
        claims: A.work = ok; A.sends[renew.lua].reply = 1; owner at 21s = B
      - say:
          - A is done after {dial}, before it would renew B's key.
          - A 只做了 {dial}，还没轮到给 B 的键续期就结束了。
        claims: A.work.at < 20100ms; holds
  evicted:
    label: [renew if ours, 是自己的才续期]
    question: ["Redis loses A's key, and B locks. When does A renew B's lock?", Redis 弄丢了 A 的键，B 加了锁。A 什么时候会给 B 的锁续期？]
    rule: only-owner-renews
    shown: 55s
    results:
      - if: A.sends[renew.lua].reply = 0
        say:
          - A's next renewal finds B's id, and tells A that the lock is lost.
          - A 的下一次续期看到的是 B 的 id，于是 A 知道锁已经丢了。
        claims: believers at 21s = B
      - say:
          - A is done after {dial}, before its next renewal.
          - A 只做了 {dial}，下一次续期之前就结束了。
        claims: A.work.at < 20100ms
  rematch:
    label: [renew if ours, 是自己的才续期]
    shown: 55s
    stops:
      - at: redis exec A release.lua
        say:
          - "Each of {A.sends[renew.lua]} renewals filled the lease back to {$ttl}. The watchdog ends with the work. Redisson, the usual Java library, has one too, unless you pass a `leaseTime`."
          - "{A.sends[renew.lua]} 次续期，每次都把租约续回 {$ttl}。工作结束，看门狗也停下。常用的 Java 库 Redisson 也有看门狗，但传了 `leaseTime` 就不启动。"
        claims: A.release = ok; ttl at 10001ms = {$ttl}; requests of A from {now} to end = 0
  crash:
    label: ["and if A crashes?", A 崩溃了呢？]
    shown: 75s
    stops:
      - at: B return acquire
        say:
          - A crashed, and its watchdog died with it. The key expired {$ttl} after the last renewal. So the lease can be short, however long the work is.
          - A 崩溃了，看门狗也跟着没了。键在最后一次续期的 {$ttl} 后过期。所以不管工作多长，租约都可以很短。
        claims: requests of A from 42s to end = 0; ttl at 40001ms = {$ttl}; owner at 70001ms = none; owner at {now} = B

patches:
  - label: ["every 10 s, restart the TTL if the key is ours", 每 10 s，键还是自己的才重置 TTL]
    rounds: [rematch, evicted]
    code:
      - {from: impl/plain/internal/redis3/lock.go, to: impl/plain/internal/redis4/lock.go, in: [renewScript]}
    verdict:
      - A background task, the **watchdog**, now **renews** the lease. If Redis ever loses the key, the check of the id tells A to stop at its next renewal.
      - 现在由一个后台任务，也就是**看门狗**，负责**续期**。万一 Redis 弄丢了键，靠检查 id，A 在下一次续期时就知道该停手。
  - label: ["every 10 s, just restart the TTL with PEXPIRE", 每 10 s 直接用 PEXPIRE 重置 TTL]
    rounds: [blind, blind-evicted]
    code:
      - {from: impl/plain/internal/redis3/lock.go, to: impl/plain/internal/renew-without-owner/lock.go, in: [renewScript]}
    verdict:
      - That stops your attack. But if A ever loses its key, it keeps B's alive instead, and never learns that it should stop.
      - 你的攻击被挡住了。可 A 一旦丢了自己的键，续的就是 B 的键，而且永远不知道自己该停手。
  - label: ["a longer lease, with more time to spare", 加长租约，多留些余量]
    rounds: [longer]
    code:
      - setting: ttl
    verdict:
      - A lease of {$ttl} only moves the edge. And after a crash, everybody would wait twice as long.
      - 把租约加到 {$ttl} 只是把危险往后推。而且一旦崩溃，大家都要多等一倍的时间。
