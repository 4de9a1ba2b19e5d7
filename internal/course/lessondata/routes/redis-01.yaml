route: [run meet, code take, attack, mend, fix]

scenario: |
  store redis
  lock lock:order:1
  param kind=redis/plain/setnx-expire ttl=30s poll=10s bound=45s
  until 50s
  variant meet
  variant move
  variant defer kind=redis/plain/setnx-defer
  variant rematch kind=redis/plain/del
  client A: acquire; work 15s; release
  client B: at 1s acquire; work 5s; release
  fault crash A {dial} when variant=move,defer,rematch
dial:
  label: [A crashes, A 崩溃于]
  code:
    of: impl/plain/internal/redis1/lock.go
    text: |
      created, err := l.Redis.Do(ctx, "SETNX", l.Key, owner).Bool()
      if !created { return lease{}, cmp.Or(err, ErrHeld) }
      seconds := math.Ceil(l.TTL.Seconds())
      err = l.Redis.Do(ctx, "EXPIRE", l.Key, seconds).Err()
  places:
    - {value: before SETNX, above: SETNX, label: [at the start, 一开始]}
    - {value: before EXPIRE, above: EXPIRE, label: [after one command, 第一条命令后]}
    - {value: after EXPIRE, label: [with the lock, 拿到锁之后]}
axis: [1ms 6, 4ms 32, 50s 100]
rule: eventual-release
goal: [Crash A where it blocks the lock for ever., 让 A 崩溃在会使锁永远卡住的地方。]
question: ["Which crash blocks the lock for ever?", 在哪里崩溃会让锁永远卡住？]
ask: ["A's key never got a TTL. Which change stops that?", A 的键始终没有 TTL。哪个改法能阻止它？]

sheets:
  take:
    title: [The lock's first version, 这把锁的第一版]
    blocks:
      - of: impl/plain/internal/redis1/lock.go
        whole: [try]
    say:
      - "`try` makes one attempt, with a random `owner` that our pictures call A#1. It returns the error `ErrHeld` if the key exists, and `cmp.Or` picks the first error that is not nil. But a process can **crash** between any two lines, and then runs no further one."
      - "`try` 只尝试一次，随机的 `owner` 在图里写作 A#1。键已存在就返回错误 `ErrHeld`，`cmp.Or` 取第一个不是 nil 的错误。可进程随时会在两行之间**崩溃**，之后一行也不再执行。"

results:
  - if: breaks
    say:
      - A made the key, but never gave it a time to live. Nothing will ever delete it, so B waits for ever.
      - A 创建了键，却没来得及设置存活时间。再也没有人会删它，B 只能永远等下去。
    claims: ttl at end = none; owner at end = A; B.acquire = waiting
  - if: owner at 500ms = none
    say:
      - A had no lock yet, so it leaves nothing behind. B gets the lock at once.
      - A 还没加锁，什么也没留下。B 一来就拿到了锁。
    claims: B.acquire.took < 5ms
  - say:
      - A never releases, but its key expires after {$ttl}. B has the lock at {B.acquire.at}.
      - A 没能释放，但它的键在 {$ttl} 后过期了。B 在 {B.acquire.at} 拿到了锁。
    claims: A.sends[DEL] = 0; owner at {$ttl} = A; B.acquire = ok

rounds:
  meet:
    label: [all goes well, 一切顺利]
    shown: at 0s
    stops:
      - at: start
        say:
          - Why does lesson 1 lock with that long `SET`? Build the lock yourself, from the form that much old code has. Each lesson breaks it, and mends one thing.
          - 第 1 课加锁的那条 `SET` 为什么那么长？自己来造一遍这把锁，从不少老代码的写法开始。每一课攻破它一次，再修好一处。
        claims: holds
      - at: redis exec A SETNX
        say:
          - "`SETNX` means \"set if not exists\". There was no key, so A has the lock."
          - "`SETNX` 的意思是“不存在才写入”。键原本不存在，所以锁归 A。"
        claims: owner at {now} = A
      - at: redis exec A EXPIRE
        say:
          - "`EXPIRE` gives the key a **time to live (TTL)**: after {$ttl}, Redis deletes it. A lock that ends by itself is called a **lease**."
          - "`EXPIRE` 给键设置**存活时间（TTL）**：{$ttl} 后 Redis 会删掉它。会自己到期的锁叫作**租约**。"
        claims: ttl at {now} = {$ttl}
      - at: B return acquire
        say:
          - A finished and deleted its key, which **releases** the lock. B asks every {$poll}, and gets it at its next try.
          - A 做完后删掉了键，也就是**释放**了锁。B 每隔 {$poll} 问一次，下一次就拿到了。
        claims: A.release = ok; owner at {now} = B; holds
  move:
    label: ["SETNX, then EXPIRE", 先 SETNX 再 EXPIRE]
    shown: before EXPIRE
    stops:
      - at: A fault
        say:
          - "`SETNX` made the key, and `EXPIRE` was next. Redis runs each command as one step, but not the pair."
          - "`SETNX` 已经建好了键，下一条本该是 `EXPIRE`。Redis 的每条命令都是一步完成，两条合起来却不是。"
        claims: ttl at {now} = none; A.sends[EXPIRE] = 0
      - at: broken
        say:
          - B has been refused {B.sends[SETNX]} times. Only A would have deleted the key, so it will still be there tomorrow.
          - B 已经被拒绝了 {B.sends[SETNX]} 次。只有 A 会去删这个键，所以到了明天它还在。
        claims: B.acquire = waiting; ttl at end = none; requests of B from {now} to end = 0
  defer:
    label: [a deferred DEL, 用 defer 删键]
    shown: before EXPIRE
    results:
      - if: breaks
        say:
          - A crashed with its `defer` still pending. Redis never gets the `DEL`, and B waits for ever.
          - A 崩溃时 `defer` 还没执行。Redis 永远收不到那条 `DEL`，B 只能一直等。
        claims: A.sends[DEL] = 0; B.acquire = waiting
  rematch:
    label: [one SET, 一条 SET]
    values: [before SET, after SET, at 3ms]
    shown: after SET
    stops:
      - at: B return acquire
        say:
          - A crashed after its first command again. But this key was born with its TTL, so it expired after {$ttl}, and B gets the lock.
          - A 又在第一条命令之后崩溃。但这个键一出生就带着 TTL，{$ttl} 后到期，B 拿到了锁。
        claims: ttl at 1ms = {$ttl}; owner at {$ttl} = A; owner at {now} = B

patches:
  - label: ["one SET: NX if absent, PX for the TTL in ms", 一条 SET：NX 不存在才写，PX 设毫秒级 TTL]
    rounds: [rematch]
    code:
      - {from: impl/plain/internal/redis1/lock.go, to: impl/plain/internal/redis2/lock.go, in: [try]}
    verdict:
      - "One `SET` is **atomic**: the key and its TTL come together, or not at all. A `defer` would not do, since a killed process never runs it."
      - 一条 `SET` 是**原子**的：键和 TTL 要么都有，要么都没有。用 `defer` 可不行，进程被杀掉时它不会执行。
  - label: ["if EXPIRE fails, defer (Go's finally) deletes it", EXPIRE 失败就在 defer（相当于 finally）里删键]
    rounds: [defer]
    code:
      - {from: impl/plain/internal/redis1/lock.go, to: impl/plain/internal/setnx-defer/lock.go, in: [try]}
    verdict:
      - That helps when `EXPIRE` returns an error. But a killed process runs no `defer`, and no `finally` either.
      - "`EXPIRE` 返回错误时这样做有用。可进程被杀掉时，`defer` 不会执行，`finally` 也一样。"
