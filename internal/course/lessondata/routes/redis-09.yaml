route: [run meet, code grant, attack, mend, fix]

scenario: |
  store redis sqlite
  lock lock:price
  resource price=100
  check mutual-exclusion no-stale-write
  param kind=redis/plain ttl=30s renew=on fencing=on first-token=33 resource=row-fenced
  param replicas=2 sentinels=3 lag=100ms down-after=2s min-replicas=0
  until 8s
  variant meet
  variant move
  variant faster lag=50ms
  variant min-replicas min-replicas=1
  variant rematch resource=row-versioned
  client A when variant=meet,move,faster,min-replicas: try; work 7s; write price=80; release
  client B when variant=meet,move,faster,min-replicas: at 4s try; work 1s; write price=120; release
  client A when variant=rematch: try; read price; work 7s; write price=80; release
  client B when variant=rematch: at 4s try; read price; work 1s; write price=120; release
  fault kill primary at {dial}
dial:
  label: [the primary dies at, 主节点宕机于]
  values: 0s 20ms 40ms 60ms 80ms 100ms 120ms 140ms 160ms 180ms 200ms
axis: [100ms 22, 300ms 36, 2s 46, 4s 56, 8s 100]
rule: no-stale-write
goal: ["Kill the primary, so that A overwrites B's price in spite of the token.", 让主节点宕机，使 A 有令牌把关也能覆盖 B 写的价格。]
question: ["When does a failover make A overwrite B's price?", 什么时候宕机，A 会覆盖 B 写的价格？]
ask: ["The failover lost A's lock and its token. What saves the price?", 故障转移丢了 A 的锁和令牌。哪个改法能保住价格？]

sheets:
  grant:
    title: [What the price relies on, 价格靠什么保住]
    blocks:
      - caption: ["The primary keeps the lock's key, and the counter of tokens", 锁的键和令牌计数器都在主节点上]
        of: impl/plain/onredis/lock.go
        whole: [acquireScript]
      - caption: ["The database refuses a lower token", 数据库拒绝更小的令牌]
        of: impl/plain/internal/row-fenced/row.go
        whole: [updateSQL]
    say:
      - This is your finished lock, with its lease of {$ttl}, its watchdog and its token. Nobody pauses this time. You only choose when the primary dies.
      - 这就是你造好的那把锁：{$ttl} 的租约，有看门狗，也有令牌。这次没有谁暂停，你只决定主节点何时宕机。

results:
  - if: breaks
    say:
      - The primary died after its OK, and before the copy. B gets the lock and token {B.token} too, so A's later write passes.
      - 主节点死在答复之后、复制之前。B 也拿到了锁，令牌同样是 {B.token}，A 后来的写入就通过了。
    claims: A.try.at <= {dial}; believers at {B.try.at} = A, B; A.token = {B.token}; value price at end = 80
  - if: A.try != ok
    say:
      - The primary died before A was sure of the lock, so A does nothing. Only B writes.
      - A 还没确认拿到锁，主节点就宕机了，所以 A 什么也不做。只有 B 写入。
    claims: A.write = skipped; B.write = ok
  - if: B.try = ok
    say:
      - You still get two holders. But B's write raised the version, so A's changes nothing.
      - 还是出现了两个持有者。但 B 的写入增加了版本号，A 的写入什么也改不了。
    claims: believers at {B.try.at} = A, B; A.write = conflict; value price at end = 120
  - say:
      - The copy took {$lag}, and has arrived. The new primary knows A's lock, and refuses B.
      - 复制只要 {$lag}，已经完成。新的主节点知道 A 的锁，拒绝了 B。
    claims: B.try = not-acquired; owner at {B.try.at} = A

rounds:
  meet:
    label: [a good failover, 顺利的故障转移]
    shown: 300ms
    stops:
      - at: start
        say:
          - One Redis server can die, so here are three. Clients talk to the **primary**. Two **replicas** keep a copy of its keys.
          - 一台 Redis 可能宕机，所以这里有三台。客户端只找**主节点**（primary），两个**副本**（replica）各存一份它的键。
        claims: holds
      - at: replica2 note copies
        say:
          - The primary gave A the lock at once. The copy of A's key reaches the replicas {$lag} later.
          - 主节点立刻把锁给了 A。A 的键在 {$lag} 之后才复制到副本。
        claims: A.try.at = 2ms; owner at {now} = A
      - at: B return try
        say:
          - The primary has died. Monitors called **sentinels** promoted replica1 (▲) in its place, which is a **failover**. It has A's key, so B is refused.
          - 主节点宕机了。负责监视的**哨兵**提升 replica1（▲）来接任，这就是**故障转移**。它有 A 的键，所以 B 被拒绝。
        claims: B.try = not-acquired; A.release = ok
  move:
    label: [the finished lock, 造好的锁]
    shown: 60ms
    stops:
      - at: B return try
        say:
          - The old primary said OK without waiting for its replicas. The new one has neither A's key nor A's `INCR`, so B gets the lock too, and the same token, {B.token}.
          - 旧的主节点没等副本就答复了 OK。新的主节点既没有 A 的键，也没有 A 的那次 `INCR`，于是 B 也拿到了锁，令牌同样是 {B.token}。
        claims: believers at {now} = A, B; A.token = {B.token}
      - at: broken
        say:
          - A's watchdog has not looked yet, and A's token is not lower than B's. So A writes its 80 over B's 120.
          - A 的看门狗还没到续期的时候，A 的令牌也不比 B 的小。于是 A 用 80 盖掉了 B 的 120。
        claims: A.sends[renew.lua] = 0; A.token = {B.token}; value price at {now} = 80
  faster:
    label: [a faster copy, 加快复制]
    shown: 40ms
  min-replicas:
    label: [a replica required, 必须有副本]
    shown: 60ms
  rematch:
    label: [a version column, 版本号]
    shown: 60ms
    stops:
      - at: sqlite exec A UPDATE
        say:
          - Now each holder reads the row first, and finds version 1. B wrote first, which made it 2. A's `UPDATE` still asks for 1, so it changes no row, and B's price stands.
          - 现在两个持有者都先读这一行，版本号都是 1。B 先写入，版本号变成 2。A 的 `UPDATE` 还在找版本 1，所以一行也没改，B 的价格保住了。
        claims: believers at {B.try.at} = A, B; A.write = conflict; value price at end = 120

patches:
  - label: ["copy to the replicas twice as fast", 把复制速度提高一倍]
    rounds: [faster]
    code:
      - setting: lag
    verdict:
      - The gap between the OK and the copy shrinks, but stays. Redis's `WAIT` narrows it further, yet a replica without the key can still be promoted.
      - 答复和复制之间的空当变小了，但还在。Redis 的 `WAIT` 能再缩小它，可接任的仍可能是没收到键的副本。
  - label: ["read the row first; write only if it is unchanged", 先读这一行，没变过才写入]
    rounds: [rematch]
    code:
      - {from: impl/plain/internal/row-fenced/row.go, to: impl/plain/internal/row-versioned/row.go, in: [updateSQL]}
    verdict:
      - The row counts its own changes, in a **version column**. Use that if you read the row before you write it. Use a token if you do not, and take it from a counter that no failover sets back.
      - 这一行用**版本号**自己记录改动次数。先读后写，就用版本号；不读就写，才用令牌，而且计数器不能因故障转移而倒退。
  - label: ["let the primary refuse writes without a replica", 没有副本在线，主节点就拒绝写入]
    rounds: [min-replicas]
    code:
      - setting: min-replicas
    verdict:
      - Nothing changes. The primary only checks that a replica is connected. It still says OK before the copy.
      - 毫无变化。主节点只检查有没有副本连着，仍然先答复、后复制。
