route: [run meet, code watchdog, attack]

scenario: |
  store redis
  lock lock:price
  resource price=100
  check mutual-exclusion no-stale-write
  param kind=redis/plain ttl=30s pause=25s renew=on poll=5s
  until 50s
  variant meet pause=8s
  variant move
  client A: acquire; work 20s; write price=80; release
  client B: at 6s acquire; work 300ms; write price=120; release
  fault pause A at {dial} for $pause
dial:
  label: [A freezes at, A 暂停于]
  values: 4100ms 5100ms 6100ms 7100ms 8100ms 9100ms 10100ms 11100ms 12100ms 13100ms 14100ms 15100ms 16100ms 17100ms 18100ms 19100ms
axis: [30s 36, 34500ms 64, 40s 70, 44500ms 96, 50s 100]
rule: no-stale-write
goal: ["Freeze A for {$pause}, so that it overwrites B's price.", "让 A 暂停 {$pause}，使它覆盖 B 写的价格。"]
question: ["When does a pause of {$pause} make A overwrite B's price?", "在什么时候暂停 {$pause}，A 会覆盖 B 写的价格？"]

sheets:
  watchdog:
    title: [One renewal, 一次续期]
    blocks:
      - of: impl/plain/internal/redis4/lock.go
        whole: [renewScript, renew]
    say:
      - Only A's own process sends this, so a pause stops it too. Yours will last {$pause}, which is less than the lease of {$ttl}. Can it still do harm?
      - 它只能由 A 自己的进程发出，所以暂停时也发不出来。你的暂停有 {$pause}，比 {$ttl} 的租约短。它还能闯祸吗？

results:
  - if: breaks
    say:
      - Only {ttl at {dial}} of the lease were left. B got in and wrote 120. Then A woke, and put its older 80 over it.
      - 当时租约只剩 {ttl at {dial}}。B 进来写下 120，随后 A 醒来，用更旧的 80 盖掉了它。
    claims: ttl at {dial} < {$pause}; B.write.at < {A.write.at}; value price at end = 80
  - if: A.release = not-held
    say:
      - Close. Only {ttl at {dial}} were left, so A lost its lease. By luck, its write still came before B's.
      - 就差一点。租约只剩 {ttl at {dial}}，A 已经丢了锁，只是碰巧赶在 B 之前写入。
    claims: ttl at {dial} < {$pause}; A.write.at < {B.write.at}
  - say:
      - The lease had {ttl at {dial}} left, more than your {$pause}. A wakes in time and keeps the lock.
      - 当时租约还剩 {ttl at {dial}}，比 {$pause} 的暂停长。A 及时醒来，保住了锁。
    claims: ttl at {dial} > {$pause}; A.release = ok

rounds:
  meet:
    label: [a short pause, 短暂停]
    shown: 4s
    axis: [25s 90, 50s 100]
    stops:
      - at: start
        say:
          - This lock guards a price outside Redis. A's work is to wait for another service, and it then sets the price to 80. B is next and sets it to 120, so 120 should stand.
          - 这把锁保护的是 Redis 之外的价格。A 的工作是等另一个服务答复，然后把价格改成 80；随后 B 改成 120，所以最后应该是 120。
        claims: value price at end = 120
      - at: A resume
        say:
          - A has **paused** for {$pause}. A garbage collection or a stalled machine freezes the whole process, watchdog included. The lease ran on, but A is back in time to renew it.
          - A **暂停**了 {$pause}。垃圾回收或机器卡顿会冻结整个进程，看门狗也不例外。租约照走不误，好在 A 醒得及时，还来得及续期。
        claims: requests of A from {dial} to {now} = 0; owner at {now} = A; ttl at 12001ms = {$ttl}; holds
  move:
    label: [with a watchdog, 有看门狗]
    shown: 19100ms
    stops:
      - at: A fault
        say:
          - A freezes shortly before its next renewal. What counts is not the TTL of {$ttl}, but the {ttl at {dial}} that are left.
          - A 在下一次续期前不久被冻结。要紧的不是 {$ttl} 的 TTL，而是剩下的 {ttl at {dial}}。
        claims: ttl at {now} < {$pause}
      - at: B return acquire
        say:
          - The pause has outlasted the lease. A frozen client cannot renew, and cannot notice that it has not.
          - 暂停比剩下的租约还长。冻结的客户端既不能续期，也察觉不到自己没续期。
        claims: believers at {now} = A, B
      - at: broken
        say:
          - "A wakes where it stopped, and writes. No lease can prevent this: a pause can begin right after any check."
          - A 从停下的地方醒来，接着写入。再好的租约也防不住：任何检查之后，都可能马上暂停。
        claims: value price at {now} = 80; owner at {now} != A
