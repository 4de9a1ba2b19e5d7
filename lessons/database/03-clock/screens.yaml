route: [run meet, code take, attack, patches, fix]

scenario: |
  store sqlite
  lock lock:report
  check mutual-exclusion
  param kind=sqlite/plain/application-clock ttl=15s
  until 5s
  variant meet
  variant move
  variant mixed kind=sqlite/plain/mixed-clocks
  variant longer ttl=30s
  variant rematch kind=sqlite/plain
  client A: acquire; work 4500ms; release
  client B: at 2s try; work 2s; release
  fault set-back A by 6s at 0s when variant=move,mixed,longer,rematch
  fault offset B by {dial}
dial:
  label: [B's clock is ahead by, B 的时钟快了]
  values: 2500ms 5s 7500ms 10s 12500ms 15s 17500ms 20s 22500ms 25s 27500ms 30s 32500ms 35s 37500ms 40s
axis: [5s 100]
keep: [sqlite exec B INSERT]
rule: mutual-exclusion
edge: true
goal: ["A's clock is 6 s behind. How far ahead must B's be to take A's lock?", A 的时钟慢了 6 s。B 的时钟最少快多少，就能抢走 A 的锁？]
question: ["When does B take a lock that A still has?", 什么情况下 B 会抢走 A 的锁？]
ask: ["Wrong clocks broke the lock. Which change stops that?", 机器的时钟不准，锁就失效了。该怎么改？]

sheets:
  take:
    title: [The lock in one statement, 一条 SQL 完成加锁]
    blocks:
      - caption: ["Insert the row, or take it over if it has expired", 记录不存在就插入，已过期就抢占]
        of: impl/plain/internal/application-clock/lock.go
        whole: [acquireSQL]
        mark: [SET owner, WHERE]
      - caption: ["Its arguments: name, owner, current time and TTL", 参数依次是锁名、持有者、当前时间和 TTL]
        of: impl/plain/internal/application-clock/lock.go
        mark: [time.Now]
        text: |
          err := l.DB.QueryRowContext(ctx, acquireSQL, l.Key, ours.owner,
            time.Now().UnixMilli(), l.TTL.Milliseconds()).Scan(&ours.token)
    say:
      - "The primary key allows one row for each lock, and the statement is atomic, so only one client wins. Between statements, a holder needs no connection. Each client reads the time `$3` from its own machine."
      - "主键保证每把锁只有一条记录，单条 SQL 又是原子的，所以只有一个客户端能抢到。持锁期间不占连接。当前时间 `$3` 取自各客户端的本机时钟。"

results:
  - if: breaks
    say:
      - A's slow clock wrote an early expiry, and by B's fast one it has passed. The two errors add up. B takes the row while A is still at work.
      - A 的时钟慢，写下的过期时刻偏早；B 的时钟快，一看已经过期。两个误差叠加，A 还在执行业务，锁就被抢走了。
    claims: believers at {B.try.at} = A, B; B.try.at < {$ttl}
  - say:
      - By B's clock, the expiry that A wrote is still ahead. B is refused.
      - 按 B 的时钟，A 写下的过期时刻还没到，B 加锁失败。
    claims: B.try = not-acquired

rounds:
  meet:
    label: [all goes well, 正常流程]
    shown: 1s
    stops:
      - at: B return try
        say:
          - In a **lock table**, a row has an owner, an expiry and a token. A has taken it for {$ttl}, and a watchdog renews it, as on Redis. B is refused, and has to poll.
          - "**锁记录表**里每把锁一条记录，存持有者、过期时间和 token。A 加锁 {$ttl}，和 Redis 一样由看门狗续期。B 加锁失败，想等锁只能轮询。"
        claims: holds; A.release = ok; B.try = not-acquired
  move:
    label: [the client's clock, 客户端的时钟]
    shown: 7500ms
  mixed:
    label: [two clocks, 两个时钟混用]
    shown: 20s
  longer:
    label: [twice the TTL, TTL 加倍]
    shown: 30s
  rematch:
    label: [the database's clock, 数据库的时钟]
    shown: 20s
    results:
      - say:
          - B's clock plays no part in the statement. By the database's, A's lease still runs, so B is refused.
          - SQL 不依赖 B 的时钟。按数据库的时钟，A 的锁还没过期，所以 B 加锁失败。
        claims: B.try = not-acquired; A.release = ok
    stops:
      - at: sqlite exec B INSERT
        say:
          - B's clock is still {dial} ahead, but nobody asks it. The row stays A's.
          - B 的时钟还是快了 {dial}，但不参与判断，持有者仍然是 A。
        claims: owner at {now} = A; B.try = not-acquired

patches:
  - label: ["send only the TTL, and use the database's clock", 客户端只传 TTL，时间由数据库来取]
    rounds: [rematch]
    code:
      - {from: impl/plain/internal/application-clock/lock.go, to: impl/plain/intable/lock.go, in: [acquireSQL]}
    verdict:
      - "Our SQL function `now_ms()` reads the database's clock. So one clock sets the expiry and judges it, but it must not jump."
      - "自定义函数 `now_ms()` 读的是数据库的时钟，设置和判断过期时间用的是同一个时钟。不过这个时钟仍然不能跳变。"
  - label: ["have the database set the expiry; clients judge it", 数据库设过期时间，客户端来判断]
    rounds: [mixed]
    code:
      - {from: impl/plain/internal/application-clock/lock.go, to: impl/plain/internal/mixed-clocks/lock.go, in: [acquireSQL]}
    verdict:
      - A's clock no longer matters, but `$4` is still B's time. One machine with a fast clock breaks the lock for all.
      - A 的时钟不再有影响，可 `$4` 还是 B 的时间。只要有一台机器的时钟快了，锁就不可靠。
  - label: ["double the TTL, to leave room for wrong clocks", 把 TTL 加倍，给时钟误差留出余量]
    rounds: [longer]
    verdict:
      - A lease of {$ttl} forgives more, but nothing limits a clock's error. A machine whose time service has failed drifts further each day.
      - TTL 调到 {$ttl}，能容忍的误差是大了，可误差没有上限。时间同步一坏，时钟每天都会偏得更多。
