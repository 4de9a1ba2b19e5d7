route: [run meet, code token, code write, attack, mend, fix, code together]

scenario: |
  store redis sqlite
  lock lock:price
  resource price=100
  check no-stale-write tokens-grow
  param kind=redis/plain ttl=30s renew=on fencing=on first-token=33 poll=5s resource=row
  until 66s
  variant meet
  variant move
  variant check-lock resource=row-check-lock
  variant check-token resource=row-check-token
  variant rematch resource=row-fenced
  client A: acquire; work 14s; write price=80; release
  client B: at 2s acquire; work 3s; write price=120; release
  fault pause A before UPDATE for {dial} when variant=move,check-lock,check-token,rematch
dial:
  label: [A pauses for, A 暂停]
  values: 5s 10s 15s 20s 25s 30s 35s 40s 45s 50s
axis: [40s 48, 54s 84, 66s 100]
rule: no-stale-write
edge: true
goal: ["What is the shortest pause before A's write that overwrites B's price?", A 在写入前最少暂停多久，就会覆盖 B 写的价格？]
question: ["When does A overwrite B's price?", A 什么时候会覆盖 B 写的价格？]
ask: ["A's old price replaced B's. Which change to the write stops that?", A 的旧价格盖掉了 B 的新价格。写入的哪个改法能阻止它？]

sheets:
  token:
    title: [Where the token comes from, 令牌从哪里来]
    blocks:
      - of: impl/plain/onredis/lock.go
        since: impl/plain/internal/redis4/lock.go
        whole: [acquireScript, try]
    say:
      - One script locks and counts, so no other holder can come between. The counter's key never expires. `Do` passes the token to `work`.
      - 加锁和计数在同一个脚本里，别的持有者插不进来。计数器的键永不过期。`Do` 会把令牌传给 `work`。
  write:
    title: [The write, 写入]
    blocks:
      - caption: ["The price is a row in a database, whose token starts at 0", 价格是数据库里的一行，令牌初始为 0]
        of: impl/plain/internal/row/row.go
        whole: [updateSQL, Write]
    say:
      - The row stores the token, but nothing looks at it yet. Your attack pauses A just before it sends this `UPDATE`.
      - 这一行存下了令牌，但还没有谁去看它。你的攻击会让 A 在发出这条 `UPDATE` 的前一刻暂停。
  together:
    title: [The finished lock in use, 用上这把造好的锁]
    blocks:
      - run: rematch
        of: impl/plain/internal/row-fenced/row.go
        whole: [updateSQL, SetPrice]
    say:
      - "The whole lock is `impl/plain/onredis/lock.go`. Waiters have no order, and a holder cannot lock twice. If the reply to `try` is lost, the key blocks everybody for one TTL. So turn your Redis client's own retries off: they would only find that key."
      - 整把锁就是 `impl/plain/onredis/lock.go`。等待者不排队，持有者也不能重复加锁。`try` 的回复丢了，键会把所有人挡一个 TTL。所以要关掉 Redis 客户端自带的重试，它们只会撞上这个键。

results:
  - if: breaks
    say:
      - B wrote 120 during the pause. A's older 80 arrives at {violation[no-stale-write].at}, and replaces it.
      - B 在暂停期间写下了 120。A 的旧价格 80 在 {violation[no-stale-write].at} 才到，把它盖掉了。
    claims: B.write.at < {A.write.at}; value price at end = 80
  - if: A.write = rejected
    say:
      - A's write comes last, but its token {A.token} is below B's {B.token}, so it is refused.
      - A 的写入最后才到，但它的令牌 {A.token} 小于 B 的 {B.token}，被拒绝了。
    claims: A.token < {B.token}; value price at end = 120
  - if: A.release = not-held
    say:
      - A's lease is over, and its write is accepted all the same. By luck B writes later, so 120 stands.
      - A 的租约已经到期，写入却照样被接受。碰巧 B 写得更晚，所以最后还是 120。
    claims: owner at {A.write.at} != A; A.write = ok; value price at end = 120
  - say:
      - A wakes and writes while it still has the lock. B writes later, so 120 stands.
      - A 醒来写入时，锁还在它手里。B 写得更晚，所以最后是 120。
    claims: owner at {A.write.at} = A; value price at end = 120

rounds:
  meet:
    label: [all goes well, 一切顺利]
    shown: 0s
    axis: [22s 92, 66s 100]
    stops:
      - at: A return acquire
        say:
          - No lock can stop a paused holder, so the data must defend itself. For that, Redis now numbers the holders. A gets number {A.token}, its **token**.
          - 锁拦不住暂停过的持有者，数据只能自己保护自己。为此，Redis 现在给每一任持有者编号。A 拿到 {A.token} 号，这就是它的**令牌**。
        claims: owner at {now} = A
      - at: sqlite exec B UPDATE
        say:
          - A wrote the price 80. B is the next holder, so its token is {B.token}, and it writes 120. Each sends its token along.
          - A 把价格改成了 80。B 是下一任持有者，令牌是 {B.token}，它写入 120。两者写入时都带上了令牌。
        claims: B.token > {A.token}; B.write = ok; value price at end = 120
  move:
    label: [any write passes, 写入来者不拒]
    shown: 40s
    stops:
      - at: broken
        say:
          - B had the lock by right, and wrote 120. A's `UPDATE` never passes through Redis, so the lock cannot stop it. A write from an earlier holder is called **stale**.
          - B 正当地拿到锁，写下了 120。A 的 `UPDATE` 不经过 Redis，锁拦不住它。前任持有者的这种写入就是**过期写入**。
        claims: B.write.at < {now}; value price at {now} = 80; owner at {now} != A
  check-lock:
    label: [check the lock, 先检查锁]
    shown: 40s
    results:
      - if: breaks
        say:
          - A had the lock when it checked, and paused only afterwards. Its 80 replaces B's 120.
          - A 检查时锁还在，之后才暂停。它的 80 盖掉了 B 的 120。
        claims: owner at {A.write.start} = A; value price at end = 80
  check-token:
    label: ["SELECT, then UPDATE", 先 SELECT 再 UPDATE]
    shown: 40s
    results:
      - if: breaks
        say:
          - A's `SELECT` came before the pause, and found no higher token. Its `UPDATE` comes after B's, and replaces it.
          - A 的 `SELECT` 在暂停之前，没看到更大的令牌。它的 `UPDATE` 却在 B 之后，把 B 的盖掉了。
        claims: A.sends[SELECT].at < {B.write.at}; value price at end = 80
  rematch:
    label: [token in WHERE, WHERE 里比令牌]
    shown: 40s
    stops:
      - at: sqlite exec B UPDATE
        say:
          - B's token {B.token} is stored beside the price, as the highest so far. Until this write, A's token would still have passed.
          - B 的令牌 {B.token} 作为见过的最大令牌，和价格存在一起。在这次写入之前，A 的令牌还是能通过的。
        claims: B.write = ok; A.write.at > {now}
      - at: sqlite exec A UPDATE
        say:
          - After the same pause of {dial}, A's `UPDATE` matches no row. That takes one comparison, with no clock and no question to Redis.
          - 同样暂停 {dial} 之后，A 的 `UPDATE` 一行也没匹配上。只需比较一次，不看时钟，也不用问 Redis。
        claims: A.write = rejected; value price at end = 120

patches:
  - label: ["first check that we still have the lock", 先检查锁还在不在自己手里]
    rounds: [check-lock]
    code:
      - {from: impl/plain/internal/row/row.go, to: impl/plain/internal/row-check-lock/row.go, in: [Write]}
    verdict:
      - Nothing changes. The pause begins after the check, so the check is old when the write arrives.
      - 毫无变化。暂停发生在检查之后，写入到达时，检查的结果早已过时。
  - label: ["first read the row's token, and compare it", 先读出这一行的令牌，再比较]
    rounds: [check-token]
    code:
      - {from: impl/plain/internal/row/row.go, to: impl/plain/internal/row-check-token/row.go, in: [Write]}
    verdict:
      - The right comparison, in the wrong place. As with `GET` and `DEL`, a pause fits between two statements.
      - 比较没错，地方错了。和先 `GET` 再 `DEL` 一样，两条语句之间插得进暂停。
  - label: ["compare the token in the UPDATE", 在 UPDATE 里比较令牌]
    rounds: [rematch]
    code:
      - {from: impl/plain/internal/row/row.go, to: impl/plain/internal/row-fenced/row.go, in: [updateSQL], context: true}
    verdict:
      - This is **fencing**. The database checks and writes in one step, so no pause fits between. With `<=`, a holder may write more than once.
      - 这就是**栅栏**（fencing）。数据库一步完成检查和写入，暂停插不进去。用 `<=`，同一任持有者可以多次写入。
