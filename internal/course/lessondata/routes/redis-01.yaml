route: [run meet, code take, attack, mend, fix]

scenario: |
  store redis
  lock lock:order:1
  param kind=redis/plain/setnx-expire ttl=30s renew=off poll=10s bound=45s
  until 50s
  variant meet
  variant move
  variant rematch kind=redis/plain
  client A: acquire; work 15s; release
  client B: at 1s acquire; work 5s; release
  fault crash A {dial} when variant=move,rematch
dial:
  label: [A crashes, A 崩溃于]
  places:
    - {value: before SETNX, label: [at the start, 一开始]}
    - {value: before EXPIRE, label: [after one command, 第一条命令后]}
    - {value: at 5s, label: [at work, 工作中]}
    - {value: before DEL, label: [before release, 释放前]}
axis: [1ms 6, 4ms 32, 50s 100]
rule: eventual-release
goal: ["Crash A once, so that B never gets the lock.", 让 A 崩溃一次，使 B 永远拿不到锁。]
question: ["Which crash blocks the lock for ever?", 在哪里崩溃会让锁永远卡住？]
ask: ["A crash fits between any two commands. So send only one.", 任何两条命令之间都可能崩溃，那就只发一条。]

sheets:
  take:
    title: [How A locks, A 怎样加锁]
    blocks:
      - caption: ["Create the key, unless it exists", 键不存在才创建]
        of: impl/plain/internal/redis1/lock.go
        text: created, err := l.Redis.Do(ctx, "SETNX", l.Key, owner).Bool()
      - caption: ["If that worked, give it a time to live", 成功了，再设置存活时间]
        of: impl/plain/internal/redis1/lock.go
        text: err = l.Redis.Do(ctx, "EXPIRE", l.Key, seconds).Err()
    say:
      - A process can **crash** at any moment, and then runs no further line, not even its release. The lease is meant to cover that. You choose the moment.
      - 进程随时可能**崩溃**，之后一行代码也不会再执行，包括释放。租约就是为此准备的。崩溃的时机由你来选。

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
    claims: A.sends[DEL] = 0; A.sends[release.lua] = 0; owner at {$ttl} = A; B.acquire = ok

rounds:
  meet:
    label: [all goes well, 一切顺利]
    shown: at 0s
    stops:
      - at: start
        say:
          - A lot of old code locks with two commands in place of one `SET`. First watch it work. A locks, and B asks every {$poll}.
          - 不少老代码加锁不用一条 `SET`，而是用两条命令。先看它正常工作：A 加锁，B 每隔 {$poll} 问一次。
        claims: holds
      - at: redis exec A SETNX
        say:
          - "`SETNX` means \"set if not exists\". There was no key, so A now has the lock."
          - "`SETNX` 的意思是“不存在才写入”。键原本不存在，所以锁归 A。"
        claims: owner at {now} = A
      - at: redis exec A EXPIRE
        say:
          - "`EXPIRE` gives the key a **time to live (TTL)**: after {$ttl}, Redis deletes it. A lock that ends by itself is called a **lease**."
          - "`EXPIRE` 给键设置**存活时间（TTL）**：{$ttl} 后 Redis 会删掉它。会自己到期的锁叫作**租约**。"
        claims: ttl at {now} = {$ttl}
      - at: B return acquire
        say:
          - A finished and deleted its key, which **releases** the lock. B gets it at its next try.
          - A 做完后删掉了键，也就是**释放**了锁。B 下一次来问就拿到了。
        claims: A.release = ok; owner at {now} = B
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
  rematch:
    label: [one SET, 一条 SET]
    values: [before SET, after SET, at 5s, before release.lua]
    shown: after SET
    stops:
      - at: A fault
        say:
          - A crashes after its first command again. But this key was born with its TTL, which Redis counts down whether A lives or not.
          - A 又在第一条命令之后崩溃。但这个键一出生就带着 TTL，不管 A 是死是活，Redis 都会倒计时。
        claims: ttl at 1ms = {$ttl}; owner at {now} = A
      - at: B return acquire
        say:
          - The lease ran out after {$ttl}, and B gets the lock at its next try.
          - 租约在 {$ttl} 后到期，B 下一次来问就拿到了锁。
        claims: owner at {$ttl} = A; owner at {now} = B

patches:
  - label: ["one SET for the key and its TTL", 用一条 SET 同时写入键和 TTL]
    rounds: [rematch]
    code:
      - {sign: "-", of: impl/plain/internal/redis1/lock.go, text: 'Do(ctx, "SETNX", l.Key, owner)'}
      - {sign: "-", of: impl/plain/internal/redis1/lock.go, text: 'Do(ctx, "EXPIRE", l.Key, seconds)'}
      - {sign: "+", of: impl/plain/internal/redis3/lock.go, text: 'Do(ctx, "SET", l.Key, owner, "NX", "PX", l.TTL.Milliseconds())'}
    verdict:
      - "lockstep ran each crash on both locks. Each row shows where a lock breaks. One `SET` is **atomic**: the key and its TTL come together, or not at all."
      - lockstep 把每种崩溃都在两把锁上跑了一遍，每一行标出这把锁在哪里出错。一条 `SET` 是**原子**的：键和 TTL 要么都有，要么都没有。
