route: [run meet, code majority, attack, mend, fix]

scenario: |
  store redis sqlite
  lock lock:price
  resource price=100
  check mutual-exclusion no-stale-write
  param kind=redis/redlock nodes=5 ttl=10s renew=off fsync=no-log resource=row
  until 5s
  variant meet
  variant move
  variant fsync fsync=always
  variant seven nodes=7
  variant rematch resource=row-versioned
  client A when variant=meet,move,fsync,seven: try; work 4s; write price=80; release
  client B when variant=meet,move,fsync,seven: at 2500ms try; work 700ms; write price=120; release
  client A when variant=rematch: try; read price; work 4s; write price=80; release
  client B when variant=rematch: at 2500ms try; read price; work 700ms; write price=120; release
  fault partition A n4,n5 from 0s to 1s when variant=meet,move,fsync,rematch
  fault partition A n5,n6,n7 from 0s to 1s when variant=seven
  fault jump n3 by {dial} at 1100ms when variant=move,fsync,seven,rematch
dial:
  label: [n3's clock jumps by, n3 的时钟拨快]
  values: 1s 2s 3s 4s 5s 6s 7s 8s 9s 10s 11s 12s
axis: [60ms 8, 4200ms 90, 5s 100]
rule: no-stale-write
edge: true
goal: ["What is the smallest jump that lets B in, so that A overwrites its price?", 时钟最少拨快多少，B 就能拿到锁，写的价格再被 A 覆盖？]
question: ["Which jump of one clock makes A overwrite B's price?", 一个时钟拨快多少，A 会覆盖 B 写的价格？]
ask: ["One clock gave two holders, and every token is 0. What saves the price?", 一个时钟就造成了两个持有者，令牌又都是 0。哪个改法能保住价格？]

sheets:
  majority:
    title: [Redlock's two checks, Redlock 的两项检查]
    blocks:
      - caption: ["More than half of the servers, a quorum, must say yes", 必须有超过半数（quorum）的节点同意]
        of: impl/redislock/redlock_protocol.go
        whole: [quorum]
      - caption: ["Asking takes time, so some of the lease must be left afterwards", 问一圈要花时间，问完之后租约必须还有剩余]
        of: impl/internal/lifecycle/attempt.go
        whole: [validity]
    say:
      - This is the Redlock of `impl/redislock`, with a lease of {$ttl} and no watchdog. `Drift` allows for clocks that run 1 % apart. But a clock can also **jump**, when an operator or a time service sets it.
      - 这里运行的是 `impl/redislock` 的 Redlock，租约 {$ttl}，没有看门狗。`Drift` 给时钟的快慢留出 1% 的余量。可运维人员或对时服务一校时，时钟还会**跳变**。

results:
  - if: breaks
    say:
      - n3 drops A's key early, and says yes to B as well. Each has counted a majority, and A overwrites B's price.
      - n3 提前删掉了 A 的键，又答应了 B。两边都曾数到多数，A 覆盖了 B 写的价格。
    claims: believers at {B.try.at} = A, B; value price at end = 80
  - if: B.try = ok
    say:
      - You still get two holders. But B's write raised the version, so A's changes nothing.
      - 还是出现了两个持有者。但 B 的写入增加了版本号，A 的写入什么也改不了。
    claims: believers at {B.try.at} = A, B; A.write = conflict; value price at end = 120
  - say:
      - The jump takes {dial} off A's lease on n3. The key is still there when B asks, so B finds no majority.
      - 跳变让 A 在 n3 上的租约少了 {dial}。B 来问时键还在，所以凑不够多数。
    claims: B.try = not-acquired; owner at {B.try.start} = A

rounds:
  meet:
    label: [all goes well, 一切顺利]
    shown: 0s
    axis: [60ms 8, 2500ms 45, 2504ms 65, 4200ms 92, 5s 100]
    stops:
      - at: start
        say:
          - "**Redlock** does without replicas and failover. It sets the key on five independent Redis servers, n1 to n5, and any three make a lock."
          - "**Redlock** 不用副本，也不用故障转移。它把键写到 n1 到 n5 五个独立的 Redis 节点上，拿下任意三个就算持有锁。"
        claims: holds
      - at: A return try
        say:
          - A is cut off from n4 and n5 (×), but three of five are a **majority**. So A has the lock, with a lease of {$ttl}.
          - A 连不上 n4 和 n5（×），但五个里的三个已是**多数**。A 拿到了锁，租约 {$ttl}。
        claims: owner at {now} = A; A.try = ok
      - at: B return try
        say:
          - B gets only n4 and n5, and gives them back. Any majority would need one of A's servers.
          - B 只拿到 n4 和 n5，只好退还。要凑够多数，总得用到 A 的一个节点。
        claims: B.try = not-acquired; B.sends[release.lua] > 0
  move:
    label: [five servers, 五个节点]
    shown: 8s
    stops:
      - at: n3 expire
        say:
          - Each server ends the lease by its own clock. That of n3 is {dial} ahead, so n3 deletes A's key early, and nobody tells A.
          - 每个节点都按自己的时钟结束租约。n3 的时钟快了 {dial}，于是提前删掉了 A 的键，也没有人通知 A。
        claims: owner at {now} = none; believers at {now} = A
      - at: B return try
        say:
          - Two majorities always share a server, and Redlock counts on it to remember. Here that is n3, which has forgotten A.
          - 两个多数总有一个公共节点，Redlock 指望它记得前一任。这里正是 n3，可它已经忘了 A。
        claims: believers at {now} = A, B
      - at: broken
        say:
          - This is Martin **Kleppmann**'s case against Redlock. It trusts clocks, and has no token. Its author, Salvatore **Sanfilippo**, replied that clocks can be kept from jumping.
          - 这正是 Martin **Kleppmann** 对 Redlock 的批评：依赖时钟，又没有令牌。作者 Salvatore **Sanfilippo** 则回应说，时钟跳变是可以避免的。
        claims: A.token = none; value price at {now} = 80
  fsync:
    label: [keys on disk, 键写入磁盘]
    shown: 8s
  seven:
    label: [seven servers, 七个节点]
    shown: 8s
  rematch:
    label: [a version column, 版本号]
    shown: 8s
    stops:
      - at: sqlite exec A UPDATE
        say:
          - Your jump of {dial} gives two holders again, but A's write changes no row. The version saved the price, and not the five servers.
          - 拨快 {dial} 又造成了两个持有者，但 A 的写入一行也没改。保住价格的是版本号，不是那五个节点。
        claims: believers at {B.try.at} = A, B; A.write = conflict; value price at end = 120

patches:
  - label: ["check a version column at each write", 每次写入都检查版本号]
    rounds: [rematch]
    code:
      - {from: impl/plain/internal/row/row.go, to: impl/plain/internal/row-versioned/row.go, in: [updateSQL]}
    verdict:
      - The version needs no clock and no token. Once you have it, five servers buy little, and one Redis is the simpler lock.
      - 版本号既不靠时钟，也不靠令牌。有了它，五个节点就没多大必要，一台 Redis 更简单。
  - label: ["seven servers, of which four make a lock", 七个节点，拿下四个才算持有锁]
    rounds: [seven]
    code:
      - setting: nodes
    verdict:
      - Nothing changes if A reaches just four of the seven. Two majorities may still share only one server.
      - 只要 A 恰好只连得上七个里的四个，就毫无变化。两个多数仍可能只有一个公共节点。
  - label: ["write each key to disk, so that no server forgets", 每个键都先写入磁盘，节点就不会忘]
    rounds: [fsync]
    code:
      - setting: fsync
    verdict:
      - That helps a server that restarts. But n3 did not lose the key. By its own clock, the lease was over.
      - 这能防住节点重启。可 n3 并没有弄丢键：按它自己的时钟，租约确实到期了。
