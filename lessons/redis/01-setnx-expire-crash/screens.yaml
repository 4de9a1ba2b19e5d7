route: [run meet, code take, attack, patches]

sheets:
  take:
    title: [The lock's first version, 第一版：先加锁，再设置过期时间]
    blocks:
      - of: impl/plain/internal/redis1/lock.go
        mark: ['"SETNX"', '"EXPIRE"']
        text: |
          created, err := l.Redis.Do(ctx, "SETNX", l.Key, owner).Bool()
          if !created {
            return lease{}, cmp.Or(err, ErrHeld)
          }
          seconds := math.Ceil(l.TTL.Seconds())
          err = l.Redis.Do(ctx, "EXPIRE", l.Key, seconds).Err()
    say:
      - "This is `try`. It makes one attempt, and returns `ErrHeld` if the key exists. But a process can **crash** between any two lines, and then runs no further one."
      - "这是 `try`：只抢一次锁，key 已存在就返回 `ErrHeld`。注意，进程执行到任何一行都可能**崩溃**，后面的代码就不会执行了。"

rounds:
  meet:
    label: [all goes well, 正常流程]
    scenario: |
      store redis
      lock lock:order:1
      param kind=redis/plain/setnx-expire ttl=30s poll=10s bound=45s
      until 50s
      variant meet
      client A: acquire; work 15s; release
      client B: at 1s acquire; work 5s; release
    axis: [1ms 6, 4ms 32, 50s 100]
    stops:
      - at: redis exec A SETNX
        say:
          - "Much old code locks like this. `SETNX` means \"set if not exists\". There was no key, so A has the lock. The key's value, A#1, is a random id that names the owner."
          - 很多老项目是这样加锁的。`SETNX` 表示不存在才写入。之前没有这个 key，所以 A 加锁成功。value 是随机生成的唯一标识，记作 A#1。
        claims: owner at {now} = A; holds
      - at: redis exec A EXPIRE
        say:
          - "`EXPIRE` gives the key a **time to live (TTL)**: after {$ttl}, Redis deletes it. A lock that ends by itself is called a **lease**."
          - "`EXPIRE` 设置**过期时间（TTL）**，{$ttl} 后 Redis 自动删除 key。这种会自动过期的锁也叫租约（lease）。"
        claims: ttl at {now} = {$ttl}
      - at: B return acquire
        say:
          - A finished and deleted its key, which **releases** the lock. B asks every {$poll}, and gets it at its next try.
          - A 执行完业务，删除 key，也就是**释放锁**。B 每 {$poll} 重试一次，这次抢到了。
        claims: A.release = ok; owner at {now} = B; holds

puzzle:
  goal: [Leave the lock taken for ever., 让锁永远得不到释放。]
  sign:
    - "A has crashed, and Redis shows its key without a TTL."
    - "A 已崩溃，而 Redis 里它的 key 没有 TTL。"
  say:
    - Besides stepping, you can kill A between any two steps, and you can let time pass, so that a key with a TTL expires.
    - 除了一步步走，还可以在任意两步之间让 A 崩溃；快进一段时间，带 TTL 的 key 就会过期。
  left-out:
    - "Not tried: a lost reply, the loss of Redis (lesson 7). This goal also ignores what a slow holder's `DEL` does (lesson 3)."
    - 本题未覆盖：响应丢失、Redis 宕机（第 7 课）。业务超时后的 `DEL` 有什么后果，也不在这个目标之内（第 3 课）。
  ask: ["A's crash blocked the lock for ever. Which change stops that?", A 一崩溃就死锁了，该怎么改？]
  interview:
    setting:
      - "The lock is a Redis key. `SETNX` creates it only if it is missing, `EXPIRE` gives it a time to live (TTL), and `DEL` releases it."
      - "锁是 Redis 里的一个 key。`SETNX` 只在 key 不存在时创建它，`EXPIRE` 设置过期时间（TTL），`DEL` 释放锁。"
    grades:
      weak:
        - "Kills A at random, or says “release it in `finally`.”"
        - "随意 kill A，或者说“在 `finally` 里释放就行”。"
      solid:
        - "“Between `SETNX` and `EXPIRE` the key has no TTL. If A dies there, nothing deletes it.”"
        - "“`SETNX` 和 `EXPIRE` 之间，key 没有过期时间。A 这时崩溃，就没人删它了。”"
      strong:
        - "Also: “One `SET NX PX` does both. No cleanup in the client helps, since a killed process runs none.”"
        - "还能说出：“用一条 `SET NX PX` 同时完成两件事。客户端里怎么善后都没用，进程被 kill 就不会执行了。”"

  wait: 40s
  boards:
    - variant: setnx
      label: ["SETNX, then EXPIRE", 先 SETNX 再 EXPIRE]
      idea:
        - Only two things remove the key, its TTL and its owner's `DEL`. Watch Redis while you step A. When does the key have no TTL?
        - 能删掉 key 的只有两样：TTL 和持有者的 `DEL`。让 A 一步步走，留意 Redis：key 什么时候没有 TTL？
      verdict:
        - The key has no TTL, and its owner is dead. Nothing will ever delete it.
        - key 没有 TTL，持有者又崩溃了，再也没有谁会删除它。
      stops:
        - at: broken
          say:
            - "`SETNX` made the key, and A died before it could send `EXPIRE`. Only A would have deleted the key, so it will still be there tomorrow, and Redis will refuse everybody else."
            - "`SETNX` 创建了 key，可 A 还没发出 `EXPIRE` 就崩溃了。key 本该由 A 删除，所以等多久它都还在，别人永远加不上锁。"
          claims: ttl at end = none; owner at end = A; A.sends[EXPIRE] = 0
    - variant: set
      label: [one SET, 一条 SET]
      change: ["pass the TTL to the command that creates the key", 创建 key 的命令里直接带上过期时间]
      right: true
      code:
        - {from: impl/plain/internal/redis1/lock.go, to: impl/plain/internal/redis2/lock.go, in: [try]}
      idea:
        - You need a moment at which the key exists without a TTL. Watch Redis while you step A.
        - 你需要一个“key 已存在，却没有 TTL”的时刻。让 A 一步步走，留意 Redis。
      verdict:
        - "`NX` means \"only if absent\", and `PX` sets the TTL. One command is **atomic**: the key and its TTL come together. A crashed holder blocks the others for one TTL at most."
        - "`NX` 表示不存在才写入，`PX` 设置过期时间。单条命令是**原子操作**，key 和 TTL 同时生效。持有者崩溃，别人最多等一个 TTL。"
      moves: axtb
      stops:
        - at: B return acquire
          say:
            - A crashes after its first command again. But this key was born with its TTL, so it expires after {$ttl}, and B gets the lock.
            - A 还是在第一条命令后崩溃，但这次加锁时就设好了过期时间。{$ttl} 后锁过期，B 加锁成功。
          claims: A.sends[DEL] = 0; owner at {$ttl} = A; owner at {now} = B
    - variant: defer
      label: [DEL in defer, defer 里删 key]
      change: ["in a deferred call, DEL the key if it got no TTL", 没设上过期时间就在 defer 里删 key]
      code:
        - {from: impl/plain/internal/redis1/lock.go, to: impl/plain/internal/setnx-defer/lock.go, in: [try]}
      idea:
        - A deferred call runs when its function returns. Does a killed process ever return?
        - "`defer` 要等函数返回才执行。被 kill 的进程还会返回吗？"
      verdict:
        - The `defer` helps when `EXPIRE` returns an error. But a killed process never runs it, so the key stays for ever.
        - "`defer` 只能应对 `EXPIRE` 报错。进程被 kill 时它根本不会执行，key 就永远留着了。"
    - variant: retry
      label: [repeat EXPIRE, 重试 EXPIRE]
      change: ["send the EXPIRE again, if it did not get through", EXPIRE 没有执行成功，就再重试几次]
      code:
        - {from: impl/plain/internal/redis1/lock.go, to: impl/plain/internal/setnx-retry/lock.go, in: [try]}
      idea:
        - The loop repeats an `EXPIRE` that has failed. Who runs that loop after a crash?
        - 这个循环会重试失败的 `EXPIRE`。进程崩溃之后，谁来执行它？
      verdict:
        - A retry helps against a network error. But the loop dies with its process, so no `EXPIRE` is ever sent.
        - 重试只能应对网络错误。进程一崩溃，循环也跟着没了，`EXPIRE` 一次都发不出去。

  requests:
    - {of: 'SETNX \S+ (\w)', say: SETNX lock $1, replies: {"1": ["1, created", 1，已创建], "0": ["0, refused", 0，失败]}}
    - {of: 'EXPIRE \S+ 30', say: EXPIRE lock 30, replies: {"1": OK, "0": [no key, 不存在]}}
    - {of: 'SET \S+ (\w) NX PX 30000', say: SET lock $1 NX PX 30000, replies: {(nil): [refused, 失败]}}
    - {of: 'DEL \S+', say: DEL lock, replies: {"1": [deleted, 已删除], "0": [no key, 不存在]}}
  keys:
    - {of: 'redis: lock:order:1 = (\w) TTL 30s', say: ["lock = $1, TTL 30 s", "lock = $1，TTL 30 s"]}
    - {of: 'redis: lock:order:1 = (\w)', say: ["lock = $1, no TTL", "lock = $1，没有 TTL"]}
  outcomes:
    - {of: 'acquire: not-acquired', say: ["its timeout is over, so it gives up", 已经超时，放弃加锁]}
    - {of: '(work|release): .*'}
