route: [run meet, code majority, attack, mend, fix]

scenario: |
  store redis sqlite
  lock lock:price
  resource price=100
  check mutual-exclusion no-stale-write
  param kind=redis/redlock nodes=5 ttl=10s renew=off
  until 5s
  variant meet
  variant move
  variant longer ttl=20s
  variant seven nodes=7
  variant rematch resource=versioned
  client A when variant=meet,move,longer,seven: try; work 4s; write price=80; release
  client B when variant=meet,move,longer,seven: at 2500ms try; work 700ms; write price=120; release
  client A when variant=rematch: try; read price; work 4s; write price=80; release
  client B when variant=rematch: at 2500ms try; read price; work 700ms; write price=120; release
  fault partition A n4,n5 from 0s to 1m when variant=meet,move,longer,rematch
  fault partition A n5,n6,n7 from 0s to 1m when variant=seven
  fault jump n3 by {dial} at 1100ms when variant=move,longer,seven,rematch
dial:
  label: [n3's clock jumps by, n3 的时钟拨快]
  values: 1s 3s 5s 7s 9s 11s 13s 15s 17s 19s 21s 23s 25s 27s 29s 31s
axis: [60ms 8, 4200ms 90, 5s 100]
rule: no-stale-write
goal: ["Set n3's clock ahead, so that B gets in and A overwrites its price.", 拨快 n3 的时钟，使 B 也拿到锁，写的价格再被 A 覆盖。]
question: ["Which jump of one clock makes A overwrite B's price?", 一个时钟拨快多少，A 会覆盖 B 写的价格？]
ask: ["One clock gave the lock two holders. Which change saves the price?", 一个时钟就造成了两个持有者。哪个改法能保住价格？]

sheets:
  majority:
    title: [Redlock, Redlock]
    blocks:
      - caption: [Send the usual command to every server, 把同一条命令发给每个节点]
        of: A
        text: "SET lock:price A#1 NX PX 10000"
      - caption: ["The lock is ours if more than half, a quorum, say yes", 超过半数（quorum）同意，锁就是自己的]
        of: impl/redislock/redlock_protocol.go
        text: |
          func (p *redlock) quorum() int { return len(p.nodes)/2 + 1 }
          …
          case v.yes >= p.quorum():
    say:
      - Each server ends the lease by its own clock. A clock can **jump**, when an operator or a time service corrects it. You will make one jump.
      - 每个节点都按自己的时钟结束租约。运维人员或对时服务校正时间时，时钟可能**跳变**。你来拨快其中一个。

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
          - "**Redlock** does without replicas and failover. It sets the key on five independent Redis servers, n1 to n5, and any three make a lock. If nobody has three, it is free."
          - "**Redlock** 不用副本，也不用故障转移。它把键写到 n1 到 n5 五个独立的 Redis 节点上，拿下任意三个就算持有锁；谁都不够三个，锁就是空闲的。"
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
    shown: 15s
    stops:
      - at: n3 expire
        say:
          - n3's clock has jumped by {dial}, beyond the end of A's lease. So n3 deletes the key, and nobody tells A.
          - n3 的时钟跳了 {dial}，越过了 A 的租约终点。n3 删掉了键，没有人通知 A。
        claims: owner at 1100ms = none; believers at {now} = A
      - at: B return try
        say:
          - Two majorities always share a server, and Redlock counts on it to remember. Here that is n3, which has forgotten A.
          - 两个多数总有一个公共节点，Redlock 指望它记得前一任。这里正是 n3，可它已经忘了 A。
        claims: believers at {now} = A, B
      - at: broken
        say:
          - A writes its 80 over B's 120. The servers share no counter, so Redlock has no token that could stop it.
          - A 用 80 盖掉了 B 的 120。各节点没有共用的计数器，Redlock 也就没有令牌来拦住它。
        claims: A.token = none; value price at {now} = 80
  longer:
    label: [a longer lease, 加长租约]
    shown: 25s
  seven:
    label: [seven servers, 七个节点]
    shown: 15s
  rematch:
    label: [a version column, 版本号]
    shown: 15s
    stops:
      - at: sqlite exec B UPDATE
        say:
          - Your jump of {dial} gives two holders again. B writes first, and raises the version.
          - 拨快 {dial} 又造成了两个持有者。B 先写入，版本号加一。
        claims: believers at {now} = A, B; B.write = ok
      - at: sqlite exec A UPDATE
        say:
          - A's write changes no row. It is the data that saved the price, and not the five servers.
          - A 的写入一行也没改。保住价格的是数据自己，不是那五个节点。
        claims: A.write = conflict; value price at end = 120

patches:
  - label: ["a version column beside the price", 给价格加上版本号]
    rounds: [rematch]
    code:
      - {sign: "+", of: A, text: "UPDATE data SET value = 80, version = version + 1 … AND version = 1"}
    verdict:
      - The version needs no clock and no token. More servers do not spare you this guard. Two majorities of seven can still share just one server.
      - 版本号既不靠时钟，也不靠令牌。节点再多也省不掉它：七个节点的两个多数，仍可能只有一个公共节点。
  - label: ["seven servers, of which four make a lock", 七个节点，拿下四个才算持有锁]
    rounds: [seven]
    code:
      - {sign: "-", of: settings, text: nodes = 5}
      - {sign: "+", of: settings, text: nodes = 7}
    verdict:
      - Nothing changes if A reaches just four of the seven. Two majorities may still share only one server.
      - 只要 A 恰好只连得上七个里的四个，就毫无变化。两个多数仍可能只有一个公共节点。
  - label: ["a longer lease, with more time to spare", 加长租约，多留些余量]
    rounds: [longer]
    code:
      - {sign: "-", of: A, text: "SET lock:price A#1 NX PX 10000"}
      - {sign: "+", of: A, text: "SET lock:price A#1 NX PX 20000"}
    verdict:
      - A larger jump breaks a lease of {$ttl} too. A clock can be wrong by any amount.
      - 租约加到 {$ttl}，只是需要拨得更多。时钟错多少都有可能。
