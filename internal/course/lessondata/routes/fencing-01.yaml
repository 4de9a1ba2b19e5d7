route: [run meet, code token, attack, mend, fix, code together]

scenario: |
  store redis
  lock lock:price
  resource price=100
  check no-stale-write tokens-grow
  param kind=redis/plain ttl=500ms renew=off fencing=on first-token=33 poll=100ms
  until 2100ms
  variant meet
  variant move
  variant longer ttl=1s
  variant watchdog renew=on
  variant rematch resource=fenced
  client A: acquire; work 400ms; write price=80; release
  client B: at 600ms acquire; work 100ms; write price=120; release
  fault pause A before WRITE for {dial} when variant=move,longer,watchdog,rematch
dial:
  label: [A pauses for, A 暂停]
  values: 50ms 150ms 250ms 350ms 450ms 550ms 650ms 750ms 850ms 950ms 1050ms 1150ms 1250ms 1350ms 1450ms 1550ms
axis: [400ms 16, 800ms 50, 2s 92, 2100ms 100]
rule: no-stale-write
goal: ["Pause A just before its write, so that it overwrites B's price.", 让 A 在写入前一刻暂停，使它覆盖 B 写的价格。]
question: ["When does A overwrite B's price?", A 什么时候会覆盖 B 写的价格？]
ask: ["A's old price replaced B's. Which change stops that?", A 的旧价格盖掉了 B 的新价格。哪个改法能阻止它？]

sheets:
  token:
    title: [Where the token comes from, 令牌从哪里来]
    blocks:
      - caption: ["acquire.lua: take the lock, then count up in a second key", acquire.lua：先加锁，再把另一个键加一]
        of: impl/plain/internal/redis-fixed/lock.go
        text: |
          if redis.call("SET", KEYS[1], ARGV[1], "NX", "PX", ARGV[2])
          then return redis.call("INCR", KEYS[2]) end
          return 0
      - caption: ["A's write, which goes to the price's storage and not to Redis", A 的写入，发给存价格的一方，不经过 Redis]
        of: A
        text: WRITE price = 80 token 33
    say:
      - A reaches its write well within its lease of {$ttl}, so any check of the lock would pass. The attack pauses it right there.
      - A 走到写入这一步时，{$ttl} 的租约还没到期，怎么检查锁都会通过。攻击就在这里让它暂停。
  together:
    title: [The whole lock that you have built, 你造出的整把锁]
    blocks:
      - caption: ["Acquire: owner and lease in one step, and a token", 加锁：一步写入持有者和租约，再发令牌]
        run: watchdog
        of: impl/plain/onredis/lock.go
        text: |
          if redis.call("SET", KEYS[1], ARGV[1], "NX", "PX", ARGV[2])
          then return redis.call("INCR", KEYS[2]) end
      - caption: ["Watchdog: after each third of the TTL, if the key is still ours", 看门狗：每过三分之一个 TTL，键还是自己的就续期]
        run: watchdog
        of: impl/plain/onredis/lock.go
        text: |
          if redis.call("GET", KEYS[1]) == ARGV[1]
          then return redis.call("PEXPIRE", KEYS[1], ARGV[2]) end
      - caption: ["Guarded write: the storage rejects an older token", 写入把关：存储一方拒绝旧令牌]
        run: rematch
        of: impl/fencing/resource.go
        text: |
          if seen := r.seen[name]; token < seen { return … StaleError … }
          r.seen[name] = token
      - caption: ["Release: only if the key is still ours", 释放：键还是自己的才删]
        run: watchdog
        of: impl/plain/onredis/lock.go
        text: |
          if redis.call("GET", KEYS[1]) == ARGV[1]
          then return redis.call("DEL", KEYS[1]) end
    say:
      - "`KEYS` are the lock and its counter, `ARGV` the owner's id and the TTL. If renewals fail for a whole TTL, or the key is not ours, stop working."
      - "`KEYS` 是锁和它的计数器，`ARGV` 是持有者的 id 和 TTL。续期连续失败满一个 TTL，或者键不是自己的了，就要停手。"

results:
  - if: breaks
    say:
      - B wrote 120 during the pause. A's older 80 arrives at {violation[no-stale-write].at}, and replaces it.
      - B 在暂停期间写下了 120。A 的旧价格 80 在 {violation[no-stale-write].at} 才到，把它盖掉了。
    claims: B.write.at < {A.write.at}; value price at end = 80
  - if: A.write = rejected
    say:
      - A's write comes last, but its token {A.token} is below B's {B.token}, so it is rejected.
      - A 的写入最后才到，但它的令牌 {A.token} 小于 B 的 {B.token}，被拒绝了。
    claims: A.token < {B.token}; value price at end = 120
  - if: A.release = not-held
    say:
      - A's lease is over, and its write is accepted all the same. B writes later, so 120 stands.
      - A 的租约已经到期，写入却照样被接受。B 写得更晚，所以最后还是 120。
    claims: owner at {A.write.at} != A; A.write = ok; value price at end = 120
  - say:
      - A wakes and writes while it still has the lock. B writes later, so 120 stands.
      - A 醒来写入时，锁还在它手里。B 写得更晚，所以最后是 120。
    claims: owner at {A.write.at} = A; value price at end = 120

rounds:
  meet:
    label: [all goes well, 一切顺利]
    shown: 0s
    axis: [800ms 90, 2100ms 100]
    stops:
      - at: start
        say:
          - A sets a price to 80, and B then sets it to 120. The lease is {$ttl}. One thing is new in the lock.
          - A 把价格改成 80，随后 B 改成 120。租约是 {$ttl}。这把锁多了一样东西。
        claims: value price at end = 120
      - at: A return acquire
        say:
          - The script acquire.lua now locks, and also numbers the holders. A gets number {A.token}, its **token**.
          - 现在用脚本 acquire.lua 加锁，它还给每一任持有者编号。A 拿到 {A.token} 号，这就是它的**令牌**。
        claims: owner at {now} = A
      - at: price exec B
        say:
          - B is the next holder, so its token is {B.token}. Each client sends its token along with its write.
          - B 是下一任持有者，令牌是 {B.token}。每个客户端写入时都带上自己的令牌。
        claims: B.token > {A.token}; B.write = ok
  move:
    label: [any write passes, 写入来者不拒]
    shown: 850ms
    stops:
      - at: price exec B
        say:
          - A's lease ended during your pause of {dial}. B has the lock by right, and writes the newer price.
          - A 的租约在 {dial} 的暂停中到期了。B 正当地拿到锁，写下了新价格。
        claims: owner at {now} = B; A.write.at > {now}
      - at: broken
        say:
          - A wakes and sends its write. It never passes through Redis, so the lock cannot stop it. A write from an earlier holder is called **stale**.
          - A 醒来发出写入。它不经过 Redis，锁拦不住它。前任持有者的这种写入就是**过期写入**。
        claims: value price at {now} = 80; owner at {now} != A
  longer:
    label: [a longer lease, 加长租约]
    shown: 1150ms
  watchdog:
    label: [a watchdog, 看门狗]
    axis: [400ms 28, 1s 62, 2s 94, 2100ms 100]
    shown: 1150ms
  rematch:
    label: [check the token, 检查令牌]
    shown: 850ms
    stops:
      - at: price exec B
        say:
          - B's token {B.token} is stored beside the price, as the highest so far. Until this write, A's token would still have passed.
          - B 的令牌 {B.token} 作为见过的最大令牌，和价格存在一起。在这次写入之前，A 的令牌还是能通过的。
        claims: B.write = ok; A.write.at > {now}
      - at: price exec A
        say:
          - After the same pause of {dial}, A's write is rejected. That takes one comparison, with no clock and no question to Redis.
          - 同样暂停 {dial} 之后，A 的写入被拒绝了。只需比较一次，不看时钟，也不用问 Redis。
        claims: A.write = rejected; value price at end = 120

patches:
  - label: ["let a watchdog renew the lease while A works", 让看门狗在 A 工作时续期]
    rounds: [watchdog]
    code:
      - {sign: "-", of: settings, text: renew = off}
      - {sign: "+", of: settings, text: renew = on}
    verdict:
      - The watchdog freezes with A. Its last renewal buys a little time, which only moves the danger.
      - 看门狗会和 A 一起冻结。最后一次续期争取到一点时间，也只是把危险往后推。
  - label: ["a longer lease, with more time to spare", 加长租约，多留些余量]
    rounds: [longer]
    code:
      - {sign: "-", of: settings, text: ttl = 500ms}
      - {sign: "+", of: settings, text: ttl = 1s}
    verdict:
      - A lease of {$ttl} only moves the danger. Nobody can promise how long a pause will be.
      - 把租约加到 {$ttl} 只是把危险往后推。谁也保证不了暂停会有多长。
  - label: ["let the price's storage, r, reject older tokens", 让存价格的一方（r）拒绝旧令牌]
    rounds: [rematch]
    code:
      - sign: "+"
        of: impl/fencing/resource.go
        text: |
          if seen := r.seen[name]; token < seen { return … StaleError … }
          r.seen[name] = token
    verdict:
      - The price's storage remembers the highest token that it has seen, and rejects lower ones. This is called **fencing**. In SQL, store the token in the row, and update it `WHERE token <= ?`.
      - 存价格的一方记住见过的最大令牌，拒绝更小的。这叫作**栅栏**（fencing）。用 SQL 的话，把令牌存进这一行，更新时加上 `WHERE token <= ?`。
