route: [run meet, code release, attack, mend, run race, code script, fix]

scenario: |
  store redis
  lock lock:order:1
  param kind=redis/plain/del ttl=300ms long=3s work={dial} renew=off poll=98ms
  until 2500ms
  variant meet
  variant move
  variant check kind=redis/plain/get-then-delete
  variant check-paused kind=redis/plain/get-then-delete work=200ms
  variant race kind=redis/plain/get-then-delete work=200ms
  variant rematch kind=redis/plain
  variant script-paused kind=redis/plain work=200ms
  client A: acquire; work $work; release
  client B when variant=meet,move,check,rematch: at 101ms acquire ttl=$long; work 1450ms; release
  client B when variant=check-paused,race,script-paused: at 301ms acquire ttl=$long; work 2190ms
  client C when variant=meet,move,check,rematch: at 1450ms try; work 150ms; release
  fault pause A before DEL for {dial} when variant=check-paused,race
  fault pause A before release.lua for {dial} when variant=script-paused
dial:
  label: [A works for, A 工作]
  values: 150ms 250ms 350ms 450ms 550ms 650ms 750ms 850ms 950ms 1050ms 1150ms 1250ms
axis: [300ms 19, 500ms 35, 1800ms 93, 2500ms 100]
keep: [redis exec A GET, redis exec A DEL, redis exec A release.lua]
rule: only-owner-releases
edge: true
goal: ["What is the shortest work that makes A delete B's lock?", A 最少工作多久，就会删掉 B 的锁？]
question: ["When does A delete B's lock?", A 什么时候会删掉 B 的锁？]
ask: ["A deleted B's lock. Which change stops that? ARGV[1] will be our id.", "A 删掉了 B 的锁。哪个改法能阻止它？ARGV[1] 是自己的 id。"]

sheets:
  release:
    title: [How A releases, A 怎样释放]
    blocks:
      - caption: [What try returns to the holder, try 返回给持有者的东西]
        of: impl/plain/internal/redis2/lock.go
        whole: [lease]
      - caption: ["After the work, even if that failed or was cancelled", 工作结束后调用，失败或取消了也一样]
        of: impl/plain/internal/redis2/lock.go
        whole: [release]
    say:
      - "`release` deletes the key, and returns the error `ErrLost` if there was none. Your attack needs no crash. It only changes how long A works first."
      - "`release` 删掉键；键已经不在了，就返回错误 `ErrLost`。这次攻击不需要崩溃，只改变 A 先工作多久。"
  script:
    title: [The safe release, 安全的释放]
    blocks:
      - run: rematch
        of: impl/plain/internal/redis3/lock.go
        since: impl/plain/internal/redis2/lock.go
        whole: [releaseScript, release]
    say:
      - "`Eval` sends the Lua script, with the key as `KEYS[1]` and our id as `ARGV[1]`. The answer 0 means \"not yours any more\", and the caller learns that."
      - "`Eval` 发送这段 Lua 脚本：键是 `KEYS[1]`，自己的 id 是 `ARGV[1]`。返回 0 表示锁已经不是你的了，调用方也会得知。"

results:
  - if: breaks
    say:
      - A's lease was over after {$ttl}, so its `DEL` at {violation[only-owner-releases].at} removed B's key. Then C got in beside B.
      - A 的租约只有 {$ttl}，所以它在 {violation[only-owner-releases].at} 的 `DEL` 删掉的是 B 的键。随后 C 也进来了。
    claims: A.release.start > {$ttl}; B.acquire.at <= {violation[only-owner-releases].at}; believers at {C.try.at} = B, C
  - if: A.release = ok
    say:
      - A finishes within its lease of {$ttl}, and deletes its own key. B is next, and C is refused.
      - A 在 {$ttl} 的租约内做完了，删的是自己的键。接着轮到 B，C 被拒绝。
    claims: A.release.at < {$ttl}; B.release = ok; C.try = not-acquired
  - say:
      - A is late, but its release finds B's id in the key, and deletes nothing. C stays out.
      - A 超时了，但释放时发现键里是 B 的 id，于是什么也没删。C 进不来。
    claims: A.release.start > {$ttl}; owner at {A.release.at} = B; C.try = not-acquired; B.release = ok

rounds:
  meet:
    label: [all goes well, 一切顺利]
    shown: 150ms
    stops:
      - at: start
        say:
          - Three clients share the lock. A has a short lease of {$ttl}, and B a long one of {$long}. C will try once, while B is at work.
          - 三个客户端共用这把锁。A 的租约短，只有 {$ttl}；B 的长，有 {$long}。C 会在 B 工作时来试一次。
        claims: holds; ttl at {B.acquire.at} > {$ttl}; owner at {C.try.at} = B
  move:
    label: [plain DEL, 直接 DEL]
    shown: 750ms
    stops:
      - at: redis exec B OK
        say:
          - A needs {dial}, but its key expired after {$ttl}. Nothing stops A's work, and Redis gives the lock to B.
          - A 要做 {dial}，可它的键 {$ttl} 后就过期了。没有谁会叫停 A，而 Redis 把锁给了 B。
        claims: owner at {now} = B; A.work = ok; A.work.at >= {now}
      - at: broken
        say:
          - A releases at {now}. `DEL` takes only the key's name, and never looks whose it is. Nobody tells B.
          - A 在 {now} 释放。`DEL` 只认键名，从不看它是谁的。没有人通知 B。
        claims: A.sends[DEL].reply = 1; owner at {now} = none; believers at {now} = B
      - at: C return try
        say:
          - C finds no key and walks in. B did nothing wrong, and still counts on its lease.
          - C 没看到键，直接进来了。B 什么也没做错，还指望着自己的租约。
        claims: believers at {now} = B, C
  check:
    label: ["GET, then DEL", 先 GET 再 DEL]
    shown: 150ms
  check-paused:
    label: ["GET, then DEL", 先 GET 再 DEL]
    dial: [A's release stalls, A 释放时暂停]
    question: ["A finishes in time, but stalls in its release. Is B's lock safe?", A 按时做完，却在释放的中途卡住。B 的锁安全吗？]
    shown: 750ms
    results:
      - say:
          - A's `GET` saw its own id. Then a garbage collection paused A for {dial}, the lock passed to B, and A's `DEL` removed it.
          - A 的 `GET` 看到的是自己的 id。随后垃圾回收让 A 暂停了 {dial}，锁到了 B 手里，又被 A 的 `DEL` 删掉。
        claims: breaks; owner at {A.release.start} = A; A.sends[GET] = 1; A.sends[DEL].reply = 1
  race:
    label: ["why not GET, then DEL?", 为什么不先 GET 再 DEL？]
    shown: 750ms
    axis: [300ms 35, 1200ms 97, 2500ms 100]
    stops:
      - at: broken
        say:
          - Here A's `GET` found its own id. Then a garbage collection paused A for {dial}, the lock passed to B, and A's `DEL` removed it.
          - 这次 A 的 `GET` 读到的正是自己的 id。随后垃圾回收让 A 暂停了 {dial}，锁到了 B 手里，又被 A 的 `DEL` 删掉。
        claims: owner at {A.release.start} = A; B.acquire.at < {now}; owner at {now} = none
  script-paused:
    label: [check in a script, 在脚本里检查]
    dial: [A's release stalls, A 释放时暂停]
    question: ["A finishes in time, but stalls in its release. Is B's lock safe?", A 按时做完，却在释放的中途卡住。B 的锁安全吗？]
    shown: 750ms
    results:
      - say:
          - A stalls for {dial} in its release. That can only delay the whole script, which then finds B's id and deletes nothing.
          - A 在释放时卡了 {dial}。这只能推迟整个脚本，而脚本看到的是 B 的 id，什么也不删。
        claims: A.sends[release.lua].reply = 0; owner at end = B
  rematch:
    label: [check in a script, 在脚本里检查]
    shown: 750ms
    stops:
      - at: C return try
        say:
          - A was late again, but its script found B's id and deleted nothing. So C is refused. The release is safe, though A still worked beyond its lease.
          - A 又超时了，但脚本看到的是 B 的 id，什么也没删，所以 C 被拒绝。释放是安全了，可 A 还是在租约之外工作过。
        claims: A.release.reply = 0; C.try = not-acquired; owner at {now} = B; A.work.at > {$ttl}

patches:
  - label: ["GET first, and DEL only if the id is ours", 先 GET，id 是自己的才 DEL]
    rounds: [check, check-paused]
    code:
      - {from: impl/plain/internal/redis2/lock.go, to: impl/plain/internal/get-then-delete/lock.go, in: [release], context: true}
    verdict:
      - That stops your attack. But suppose that A finishes in time, and stalls between its `GET` and its `DEL`. That second attack breaks it.
      - 你的攻击被挡住了。可要是 A 按时做完，却卡在 `GET` 和 `DEL` 之间呢？这第二种攻击它挡不住。
  - label: ["a Lua script in Redis: DEL only if the id is ours", Redis 里的 Lua 脚本：id 是自己的才 DEL]
    rounds: [rematch, script-paused]
    code:
      - {from: impl/plain/internal/redis2/lock.go, to: impl/plain/internal/redis3/lock.go, in: [releaseScript, release]}
    verdict:
      - Redis runs a script as one step, so a stall cannot split it. It also survives a second attack, in which A stalls between check and delete.
      - Redis 一步执行完整个脚本，卡顿拆不开它。第二种攻击让 A 卡在检查和删除之间，它也扛得住。
