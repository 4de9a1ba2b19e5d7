route: [run meet, code grant, attack, mend, fix]

scenario: |
  store redis sqlite
  lock lock:price
  resource price=100
  check mutual-exclusion no-stale-write
  param kind=redis/plain replicas=2 sentinels=3 lag=100ms down-after=2s ttl=30s renew=off
  until 8s
  variant meet
  variant move
  variant tokens fencing=on resource=fenced
  variant wait kind=redis/replicated request-timeout=1s
  variant wait-split kind=redis/replicated request-timeout=1s
  variant rematch resource=versioned
  variant version-split resource=versioned
  client A when variant=meet,move,tokens,wait,wait-split: try; work 7s; write price=80; release
  client B when variant=meet,move,tokens,wait,wait-split: at 4s try; work 1s; write price=120; release
  client A when variant=rematch,version-split: try; read price; work 7s; write price=80; release
  client B when variant=rematch,version-split: at 4s try; read price; work 1s; write price=120; release
  fault kill primary at {dial}
  fault partition replica2 primary from 0s to 3s when variant=wait-split,version-split
  fault partition replica1 s1,s2,s3 from 500ms to 3s when variant=wait-split,version-split
dial:
  label: [the primary dies at, 主节点宕机于]
  values: 0s 20ms 40ms 60ms 80ms 100ms 120ms 140ms 160ms 180ms 200ms 220ms 240ms 260ms 280ms 300ms
axis: [100ms 22, 300ms 40, 2s 50, 4s 60, 8s 100]
rule: no-stale-write
goal: ["Kill the primary, so that B gets in and A overwrites its price.", 让主节点宕机，使 B 也拿到锁，写的价格再被 A 覆盖。]
question: ["When does a failover make A overwrite B's price?", 什么时候宕机，A 会覆盖 B 写的价格？]
ask: ["A's lock was lost. What saves the price, even if the network fails too?", A 的锁丢了。就算网络也出故障，哪个改法还能保住价格？]

sheets:
  grant:
    title: [What A relies on, A 依靠的是什么]
    blocks:
      - caption: ["A sends one command, to the primary", A 只向主节点发一条命令]
        of: impl/plain/internal/redis3/lock.go
        text: l.Redis.Do(ctx, "SET", l.Key, owner, "NX", "PX", l.TTL.Milliseconds())
      - caption: ["After an OK, it counts on the lock for the whole lease", 收到 OK，它就认定整个租约内锁都是自己的]
        of: impl/plain/internal/redis3/lock.go
        text: expiry := ours.sent.Add(l.TTL)
    say:
      - Nobody pauses this time, and the lease of {$ttl} is ample. The attack only changes when the primary dies.
      - 这次没有谁暂停，{$ttl} 的租约也绰绰有余。攻击只改变主节点宕机的时刻。

results:
  - if: breaks
    say:
      - The primary died after its OK, and before the copy. B gets the lock too, and A later overwrites B's price.
      - 主节点死在答复之后、复制之前。B 也拿到了锁，写的价格随后被 A 覆盖。
    claims: A.try.at <= {dial}; believers at {B.try.at} = A, B; value price at end = 80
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
      - at: replica1 note becomes
        say:
          - The primary has died. Monitors called **sentinels** notice its silence, and promote replica1 (▲) to primary. That is a **failover**.
          - 主节点宕机了。负责监视的**哨兵**发现它没了动静，就把 replica1（▲）提升为主节点。这就是**故障转移**。
        claims: owner at {now} = A
      - at: B return try
        say:
          - The new primary has A's key, so B is refused. The lock has survived.
          - 新的主节点有 A 的键，B 被拒绝。锁保住了。
        claims: B.try = not-acquired; A.release = ok
  move:
    label: [the plain lock, 原来的锁]
    shown: 60ms
    stops:
      - at: primary fault
        say:
          - The primary said OK without waiting for its replicas. It dies at {dial}, and the copy has not arrived yet.
          - 主节点没等副本就答复了 OK。它在 {dial} 宕机，这时复制还没完成。
        claims: A.try.at < {now}; owner at 3s = none
      - at: B return try
        say:
          - The new primary never heard of A, so it says OK again. Everything that Redis had not copied is gone, and nobody tells A.
          - 新的主节点从没听说过 A，于是又答复了 OK。没来得及复制的全都丢了，也没有人通知 A。
        claims: believers at {now} = A, B
      - at: broken
        say:
          - A is well within its lease, and writes its 80 over B's 120.
          - A 的租约远没到期，它用自己的 80 盖掉了 B 的 120。
        claims: A.write.at < {$ttl}; value price at {now} = 80
  tokens:
    label: [fencing tokens, 栅栏令牌]
    shown: 60ms
    results:
      - if: breaks
        say:
          - A's `INCR` was lost with its lock, so A and B both have token {A.token}. The storage accepts both writes.
          - A 的 `INCR` 和锁一起丢了，A 和 B 的令牌都是 {A.token}。两次写入都被接受。
        claims: A.token = {B.token}; A.write = ok; B.write = ok
  wait:
    label: [wait for a replica, 等一个副本确认]
    shown: 60ms
  wait-split:
    label: [wait for a replica, 等一个副本确认]
    dial: ["split; primary dies at", 断网且宕机于]
    shown: 200ms
    results:
      - if: breaks
        say:
          - replica2 is cut off from the primary, so only replica1 confirms A's key. Then the sentinels cannot reach replica1, and promote replica2.
          - replica2 连不上主节点，只有 replica1 确认了 A 的键。随后哨兵又连不上 replica1，就提升了 replica2。
        claims: A.sends[WAIT].reply = 1; owner at 2500ms = none; believers at {B.try.at} = A, B
  version-split:
    label: [a version column, 版本号]
    dial: ["split; primary dies at", 断网且宕机于]
    shown: 200ms
    results:
      - if: A.try = ok
        say:
          - "A harder attack: replica2 is cut off from the primary, and replica1 from the sentinels. You get two holders, but the version saves the price."
          - 更狠的攻击：replica2 连不上主节点，replica1 连不上哨兵。持有者有两个，但版本号保住了价格。
        claims: believers at {B.try.at} = A, B; A.write = conflict; value price at end = 120
  rematch:
    label: [a version column, 版本号]
    shown: 60ms
    stops:
      - at: sqlite exec B UPDATE
        say:
          - The same crash gives two holders again, and each will write only if the version is still 1. B is first, which makes it 2.
          - 同样的宕机又造成了两个持有者，都要求版本号还是 1 才写入。B 先写入，版本号变成 2。
        claims: believers at {now} = A, B; B.write = ok; A.read.at < {now}
      - at: sqlite exec A UPDATE
        say:
          - A's `UPDATE` still asks for version 1, so it changes no row. A still believes in its lock, but B's price stands.
          - A 的 `UPDATE` 还在找版本 1，所以一行也没改。A 仍以为自己持有锁，但 B 的价格保住了。
        claims: A.write = conflict; value price at end = 120

patches:
  - label: ["let Redis count tokens, and the storage check them", Redis 发令牌，存储一方检查]
    rounds: [tokens]
    code:
      - {sign: "+", of: impl/plain/internal/redis-fixed/lock.go, text: 'return redis.call("INCR", KEYS[2])'}
      - {sign: "+", of: impl/fencing/resource.go, text: "if seen := r.seen[name]; token < seen { return … StaleError … }"}
    verdict:
      - Nothing changes, because the token counter lives in the same Redis. Fencing needs a counter that never goes back.
      - 毫无变化，因为令牌计数器也在这个 Redis 里。栅栏需要一个永不倒退的计数器。
  - label: ["write only if the row is unchanged since our read", 读取之后这一行没变过，才写入]
    rounds: [rematch, version-split]
    code:
      - sign: "+"
        of: A
        text: |
          SELECT value, version FROM data …
          UPDATE data SET value = 80, version = version + 1 … AND version = 1
    verdict:
      - The price's SQLite row counts its changes in a **version**. Redis's tokens fail, as a failover can repeat one. Waiting for one replica fails if the other, without the key, is promoted.
      - 价格所在的行（这里在 SQLite 中）用**版本号**记录改动次数。Redis 的令牌不行：故障转移可能把它发两次。等一个副本也不行：接任的可能是没收到键的另一个。
  - label: ["wait up to 500 ms until one replica has the key", 最多等 500 ms，直到一个副本收到键]
    rounds: [wait, wait-split]
    code:
      - {of: A, text: "SET lock:price A#1 NX PX 30000"}
      - {sign: "+", of: A, text: WAIT 1 500}
    verdict:
      - With `WAIT`, A starts only once one replica has the key. That stops the first attack. But if network links are cut too, the other replica can take over.
      - 用了 `WAIT`，要等一个副本收到键，A 才开始。第一种攻击被挡住了。可要是网络也断了，接任的就可能是另一个副本。
