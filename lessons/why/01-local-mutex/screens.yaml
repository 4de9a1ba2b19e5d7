route: [run meet, attack, run rematch, code lock]

scenario: |
  store redis
  lock lock:stock
  resource stock=1 min=0
  check no-oversell mutual-exclusion
  param kind=redis/plain renew=off poll=10ms
  variant meet kind=local-mutex
  variant rematch
  client A: acquire; read stock; work 5ms; take stock; release
  client B when variant=meet: at 12ms acquire; read stock; work 5ms; take stock; release
  client B when variant=rematch: at 1ms acquire; read stock; work 5ms; take stock; release

sheets:
  lock:
    title: ["To lock: try, wait, and try again", 加锁：抢不到就等一会儿再重试]
    blocks:
      - run: rematch
        of: impl/plain/internal/redis3/lock.go
        whole: [acquire]
        mark: [l.try(ctx), After(l.Poll)]
    say:
      - "`try` creates the key in Redis, or returns `ErrHeld` if it exists. `acquire` repeats that after each `Poll`, and gives up after `Wait`. The next lesson is about `try`."
      - "`try` 到 Redis 里创建 key，已存在就返回 `ErrHeld`。`acquire` 每隔 `Poll` 重试一次，超过 `Wait` 就放弃。下一课讲 `try`。"

rounds:
  meet:
    label: [all goes well, 正常流程]
    stops:
      - at: B return take
        say:
          - A shop runs as two processes, A and B, and one item is left. Each locks a `sync.Mutex`, reads the stock, and sells if it saw an item. A came first and sold it; B read 0. But what if they come together?
          - 商城部署了 A、B 两个进程，库存只剩一件。它们都是先锁上 `sync.Mutex`，再读库存，有货就卖。A 先到，卖掉了；B 读到 0，没有卖。可要是同时到呢？
        claims: A.take = ok; B.take = sold-out; B.read.reply = 0; holds
  rematch:
    label: [one lock in Redis, Redis 分布式锁]
    stops:
      - at: redis exec B SET
        say:
          - The lock must live where both can see it. Now whoever creates a key in Redis has the lock. `NX` means "only if the key is absent", so Redis refuses B, which tries again every {$poll}.
          - 锁得放在两边都看得到的地方。现在谁在 Redis 里创建了 key，谁就持有锁。`NX` 表示 key 不存在才写入，所以 B 加锁失败，每 {$poll} 重试一次。
        claims: owner at {now} = A; B.acquire.at > {now}
      - at: stock exec B READ
        say:
          - B got the lock only after A had sold the item and deleted the key. So B reads 0, and sells nothing. This is a **distributed lock**.
          - A 卖出商品、删除 key 之后，B 才拿到锁。所以 B 读到 0，不会再卖。这就是**分布式锁**。
        claims: A.take = ok; B.read.reply = 0; B.take = sold-out

puzzle:
  goal: [There is one item in stock. Sell it twice., 库存只剩一件，把它卖出两次。]
  sign:
    - "The stock is -1."
    - "库存变成了 -1。"
  say:
    - A and B run this code at the same time, and **you decide who goes next**. Each move lets one of them take the step at its arrow.
    - A 和 B 同时在跑这段代码，**谁先走由你决定**。每操作一次，其中一个就执行箭头所指的那一步。
  interview:
    setting:
      - "A and B are two instances of a shop. Each locks its own mutex, reads the stock, and sells if an item is left."
      - "A 和 B 是商城的两个实例。各自先加本地锁，再查库存，有货就卖。"
    fix:
      - "Take a lock in a store that both instances share. Or sell with one `UPDATE` that has the stock in its condition."
      - "把锁放到两个实例共用的存储里；或者用一条带库存条件的 `UPDATE` 完成扣减。"
    grades:
      weak:
        - "“The mutex must be broken.”"
        - "“肯定是本地锁有 bug。”"
      solid:
        - "“Each instance has its own mutex, so both read a stock of 1 before either sells.”"
        - "“每个实例各有一把本地锁，所以两边都能在扣减之前读到库存 1。”"
      strong:
        - "Also: “A shared lock must expire if its holder dies”, or “one conditional `UPDATE` needs no lock.”"
        - "还能说出：“共用的锁必须能过期，以防持有者崩溃”，或者“一条带条件的 `UPDATE` 就不用加锁”。"

  boards:
    - variant: mutex
      label: [a mutex each, 本地锁]
      idea:
        - A client sells if it has read a stock of 1. Does anything stop both from reading before either sells?
        - 客户端读到库存是 1 就会卖。有什么能阻止它们都先读、再卖吗？
      verdict:
        - The stock is -1. Both locked a mutex, and neither had to wait.
        - 库存变成了 -1。两边都加了锁，却谁也不用等。
      stops:
        - at: broken
          say:
            - A mutex lives in the memory of one process, so A and B each locked their own. Both read 1. OTHER sold the item, and CULPRIT acted on a number that was out of date.
            - mutex 只存在于单个进程的内存里，A 和 B 锁的是各自的那一把。两边都读到 1。OTHER 先卖掉了，CULPRIT 依据的是过时的库存。
          claims: A.read.reply = 1; B.read.reply = 1; OTHER.take = ok; value stock at end = -1

  requests:
    - {of: READ stock, say: [read the stock, 读库存]}
    - of: ADD stock -1
      say: [sell one, 卖出一件]
      ahead: ["sell one, if it read 1", 读到 1 就卖出一件]
      reply: {of: '(.*)', say: [$1 left, 还剩 $1]}
  keys:
    - {of: 'stock: stock = (.*)', say: [$1 left, 还剩 $1]}
  outcomes:
    - {of: 'take: sold-out', say: ["sold out, so it sells nothing", 已售罄，不再卖]}
