route: [run meet, code release, attack, mend, run race, code script, fix]

scenario: |
  store redis
  lock lock:order:1
  param kind=redis/plain/del ttl=300ms work={dial} renew=off poll=98ms
  until 2500ms
  variant meet
  variant move
  variant longer ttl=1s
  variant check kind=redis/plain/get-then-delete
  variant check-paused kind=redis/plain/get-then-delete work=200ms
  variant race kind=redis/plain/get-then-delete work=200ms
  variant rematch kind=redis/plain
  variant script-paused kind=redis/plain work=200ms
  client A: acquire; work $work; release
  client B when variant=meet,move,longer,check,rematch: at 101ms acquire ttl=3s; work 1450ms; release
  client B when variant=check-paused,race,script-paused: at 301ms acquire ttl=3s; work 2190ms
  client C when variant=meet,move,longer,check,rematch: at 1450ms try; work 150ms; release
  fault pause A before DEL for {dial} when variant=check-paused,race
  fault pause A before release.lua for {dial} when variant=script-paused
dial:
  label: [A works for, A 工作]
  values: 150ms 250ms 350ms 450ms 550ms 650ms 750ms 850ms 950ms 1050ms 1150ms 1250ms
axis: [300ms 19, 500ms 35, 1800ms 93, 2500ms 100]
keep: [redis exec A GET, redis exec A DEL, redis exec A release.lua]
rule: only-owner-releases
goal: [Make A delete B's lock., 让 A 删掉 B 的锁。]
question: ["When does A delete B's lock?", A 什么时候会删掉 B 的锁？]
ask: ["A deleted B's lock. Which change stops that?", A 删掉了 B 的锁。哪个改法能阻止它？]

sheets:
  release:
    title: [How A locks and releases, A 怎样加锁、怎样释放]
    blocks:
      - caption: ["Lock: store the owner's id, with a lease", 加锁：写入持有者的 id，并带上租约]
        of: impl/plain/internal/redis2/lock.go
        text: l.Redis.Do(ctx, "SET", l.Key, owner, "NX", "PX", l.TTL.Milliseconds())
      - caption: ["Release: the holder deletes the key", 释放：持有者删除这个键]
        of: impl/plain/internal/redis2/lock.go
        text: l.Redis.Do(ctx, "DEL", l.Key)
    say:
      - Between these two lines, A does its work. The attack needs no crash. It only changes how long that work takes.
      - A 在这两行之间做自己的工作。这次攻击不需要崩溃，只改变工作的时长。
  script:
    title: [The safe release, 安全的释放]
    blocks:
      - caption: ["release.lua, a script in the language Lua", release.lua：一段 Lua 脚本]
        run: rematch
        of: impl/plain/internal/redis3/lock.go
        text: |
          if redis.call("GET", KEYS[1]) == ARGV[1] then
              return redis.call("DEL", KEYS[1])
          end
          return 0
      - caption: ["Eval sends it to Redis", Eval 把它发给 Redis]
        run: rematch
        of: impl/plain/internal/redis3/lock.go
        text: l.Redis.Eval(ctx, releaseScript, []string{l.Key}, ours.owner)
    say:
      - The last line passes the key as `KEYS[1]`, and A's id as `ARGV[1]`. That id must be unique, such as a fresh UUID. The answer is 1 for "released", and 0 for "not yours any more".
      - 最后一行把键传给 `KEYS[1]`，把 A 的 id 传给 `ARGV[1]`。这个 id 必须唯一，比如新生成的 UUID。返回 1 表示已释放，0 表示锁已经不是你的了。

results:
  - if: breaks
    say:
      - A's lease was over after {$ttl}, so its `DEL` at {violation[only-owner-releases].at} removed B's key. Then C got in beside B.
      - A 的租约只有 {$ttl}，所以它在 {violation[only-owner-releases].at} 的 `DEL` 删掉的是 B 的键。随后 C 也进来了。
    claims: A.release.start > {$ttl}; B.acquire.at <= {violation[only-owner-releases].at}; believers at {C.try.at} = B, C
  - if: A.release = ok
    say:
      - A finishes within its lease of {$ttl}, and deletes its own key. B's lock is safe.
      - A 在 {$ttl} 的租约内做完了，删的是自己的键。B 的锁安然无恙。
    claims: A.release.at < {$ttl}; B.release = ok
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
          - Three clients share one lock. First watch a run in which all goes well. A has a lease of {$ttl}, and needs only {dial}.
          - 三个客户端共用一把锁。先看一次一切顺利的运行：A 的租约是 {$ttl}，工作只要 {dial}。
        claims: holds; A.work.took = {dial}
      - at: redis exec A DEL
        say:
          - A is done in time. It releases the lock by deleting the key, so that nobody has to wait for the lease to end.
          - A 按时做完，删掉键来释放锁，别人就不必等到租约结束。
        claims: A.release = ok; owner at {now} = none
      - at: C return try
        say:
          - B took the lock next, with a longer lease. C finds B's key and is refused, as it should be.
          - 接着 B 拿到了锁，租约更长。C 看到 B 的键，理应被拒绝。
        claims: owner at {now} = B; C.try = not-acquired; ttl at {B.acquire.at} > {$ttl}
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
  longer:
    label: [a longer lease, 加长租约]
    shown: 1250ms
  check:
    label: ["GET, then DEL", 先 GET 再 DEL]
    shown: 150ms
  check-paused:
    label: ["GET, then DEL", 先 GET 再 DEL]
    dial: [A's release stalls, A 释放时暂停]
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
      - at: redis exec A GET
        say:
          - Here A checks by itself, without a script. It is done in time, and its `GET` finds its own id.
          - 这次 A 不用脚本，自己检查。它按时做完了，`GET` 读到的正是自己的 id。
        claims: owner at {now} = A
      - at: broken
        say:
          - But A's process paused for {dial} before its `DEL`, as in a garbage collection. Meanwhile the lock passed to B, so the check was out of date.
          - 可是 A 在 `DEL` 之前卡了 {dial}（比如垃圾回收）。这期间锁到了 B 手里，检查的结果已经过时。
        claims: B.acquire.at < {now}; owner at {now} = none
  script-paused:
    label: [check in a script, 在脚本里检查]
    dial: [A's release stalls, A 释放时暂停]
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
      - at: redis exec A release.lua
        say:
          - A again works for {dial}. The script looks for A's id, finds B's, and deletes nothing. Its answer tells A that the lock was lost.
          - A 还是做了 {dial}。脚本找的是 A 的 id，看到的却是 B 的，于是什么也不删，并告诉 A 锁已经丢了。
        claims: owner at {now} = B; A.release.reply = 0; A.release = not-held
      - at: C return try
        say:
          - B's key is still there, so C is refused. The release is safe, but A still worked beyond its lease.
          - B 的键还在，所以 C 被拒绝。释放是安全了，可 A 还是在租约之外工作过。
        claims: C.try = not-acquired; owner at {now} = B; A.work.at > {$ttl}

patches:
  - label: ["a longer lease, with more time to spare", 加长租约，多留些余量]
    rounds: [longer]
    code:
      - {sign: "-", of: A, text: "SET lock:order:1 A#1 NX PX 300"}
      - {sign: "+", of: A, text: "SET lock:order:1 A#1 NX PX 1000"}
    verdict:
      - A lease of {$ttl} only moves the danger. Work can outlast any lease, and `DEL` is as blind as before.
      - 把租约加到 {$ttl} 只是把危险往后推。再长的租约也可能不够用，而 `DEL` 还是不看主人。
  - label: ["a script in Redis: if the key has A's id, DEL it", Redis 里的脚本：键里是 A 的 id 才 DEL]
    rounds: [rematch, script-paused]
    code:
      - {sign: "-", of: A, text: "DEL lock:order:1"}
      - sign: "+"
        of: impl/plain/internal/redis3/lock.go
        text: |
          if redis.call("GET", …) == … then return redis.call("DEL", …) end
    verdict:
      - Redis runs a script as one step. So it also survives a second attack, in which A stalls in its release. Without it, the lock could pass on between `GET` and `DEL`.
      - Redis 一步执行完整个脚本。所以它也扛得住第二种攻击：A 在释放的中途卡住。换成先 `GET` 再 `DEL`，锁就可能在中间易主。
  - label: ["GET the key first, and DEL only if it has A's id", 先 GET，键里是 A 的 id 才 DEL]
    rounds: [check, check-paused]
    code:
      - {sign: "+", of: A, text: "GET lock:order:1"}
      - {sign: "+", of: impl/plain/internal/get-then-delete/lock.go, text: "if owner != ours.owner { return ErrLost }"}
      - {of: A, text: "DEL lock:order:1"}
    verdict:
      - That stops the first attack. But suppose that A finishes in time, and stalls between its `GET` and its `DEL`. That second attack breaks it.
      - 第一种攻击被挡住了。可要是 A 按时做完，却卡在 `GET` 和 `DEL` 之间呢？这第二种攻击它挡不住。
