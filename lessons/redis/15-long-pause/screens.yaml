route: [run meet, code watchdog, attack]

scenario: |
  store redis
  lock lock:price
  resource price=100
  check mutual-exclusion no-stale-write
  param kind=redis/plain ttl=30s pause=25s renew=on poll=5s
  until 47s
  variant meet pause=8s
  variant move
  client A: acquire; work 20s; write price=80; release
  client B: at 6s acquire; work 300ms; write price=120; work 4s; release
  fault pause A at {dial} for $pause
dial:
  label: [A freezes at, A 何时停顿：]
  values: 4100ms 5100ms 6100ms 7100ms 8100ms 9100ms 10100ms 11100ms 12100ms 13100ms 14100ms 15100ms 16100ms 17100ms 18100ms 19100ms
axis: [39s 60, 47s 100]
rule: no-stale-write
goal: ["When must a pause of {$pause} begin for A to overwrite B's price?", "A 在哪个时刻停顿 {$pause}，就会覆盖 B 写的价格？"]
question: ["When does a pause of {$pause} make A overwrite B's price?", "A 从何时起停顿 {$pause}，会覆盖 B 写的价格？"]

sheets:
  watchdog:
    title: [When the watchdog renews, 看门狗什么时候续期]
    blocks:
      - of: impl/plain/internal/redis4/lock.go
        mark: [sleepUntil]
        text: |
          for sleepUntil(ctx, ours.sent.Add(l.TTL/3)) {
            ours.sent = time.Now()
            err := l.renew(ctx, ours)
            if err == nil {
              expiry.Reset(time.Until(ours.sent.Add(l.TTL)))
            } else if err == ErrLost {
              lost()
              return
            }
          }
    say:
      - This loop runs in A's own process, so a pause stops it too. The next one lasts {$pause}, which is less than the lease of {$ttl}. Can it still do harm?
      - 这个循环跑在 A 的进程里，进程一停顿就没法续期。接下来让 A 停顿 {$pause}，比 {$ttl} 的过期时间短，还会出问题吗？

results:
  - if: breaks
    say:
      - Only {ttl at {dial}} of the lease were left. B needed over a second more to ask again and write 120. A woke after that, and put its older 80 over it.
      - 当时锁只剩 {ttl at {dial}}。过期后又过了一秒多，B 才重试拿到锁并写入 120。A 在这之后恢复，用 80 把它覆盖了。
    claims: ttl at {dial} < {$pause}; B.write.at < {A.write.at}; value price at end = 80
  - if: A.release = not-held
    say:
      - Only {ttl at {dial}} were left, so A lost its lease. But B needs over a second more to ask again and write, so A wrote first, and B's price stands.
      - 锁只剩 {ttl at {dial}}，确实过期了，但 B 重试加锁再写入还要一秒多，A 赶在了前面，B 的价格没被覆盖。
    claims: ttl at {dial} < {$pause}; A.write.at < {B.write.at}
  - say:
      - The lease had {ttl at {dial}} left, more than the pause of {$pause}. A wakes in time and keeps the lock.
      - 当时锁还剩 {ttl at {dial}}，停顿只有 {$pause}，所以 A 恢复时锁还没过期。
    claims: ttl at {dial} > {$pause}; A.release = ok

rounds:
  meet:
    label: [a short pause, 短时间停顿]
    shown: 4s
    axis: [25s 90, 47s 100]
    stops:
      - at: A resume
        say:
          - A will set a price to 80, and then B to 120. A has just **paused** for {$pause}. A garbage collection or a stalled machine freezes the whole process, watchdog included. The lease ran on, but A is back in time to renew it.
          - A 要把价格改成 80，接着 B 改成 120。A 刚**停顿**了 {$pause}：GC 或机器卡顿会让整个进程停住，看门狗也不例外，而 Redis 还在倒计时。好在 A 及时恢复，赶上了续期。
        claims: requests of A from {dial} to {now} = 0; owner at {now} = A; ttl at 12001ms = {$ttl}; holds; value price at end = 120
  move:
    code: redis exec A renew.lua
    label: [with a watchdog, 有看门狗]
    shown: 19100ms
    stops:
      - at: A fault
        say:
          - A freezes shortly before its next renewal. What counts is not the TTL of {$ttl}, but the {ttl at {dial}} that are left.
          - A 在快要续期时停顿了。虽然 TTL 设的是 {$ttl}，但这时锁只剩 {ttl at {dial}}。
        claims: ttl at {now} < {$pause}
      - at: B return acquire
        say:
          - The pause has outlasted the lease. A frozen client cannot renew, and cannot notice that it has not.
          - 停顿还没结束，锁就过期了。A 既没法续期，也不知道自己错过了续期。
        claims: believers at {now} = A, B
      - at: broken
        say:
          - "A wakes where it stopped, and writes. No lease can prevent this: a pause can begin right after any check."
          - A 恢复后接着写入。光靠锁防不住这种情况：不管怎么检查，都可能刚检查完就停顿。
        claims: value price at {now} = 80; owner at {now} != A
