# The rounds and sheets that lessons no longer have, in the format of screens.yaml. No route shows them, but progress files
# and links can name one of their runs, such as "move@7", as the base of a change. Never edit or reorder their values.

redis/01-setnx-expire-crash:
  scenario: |
    store redis
    lock lock:order:1
    param kind=redis/plain/setnx-expire ttl=30s poll=10s bound=45s
    until 50s
    variant meet
    variant move
    variant defer kind=redis/plain/setnx-defer
    variant rematch kind=redis/plain/del
    client A when variant=meet,move,rematch: acquire; work 15s; release
    client B when variant=meet,move,rematch: at 1s acquire; work 5s; release
    client A when variant=defer: at 10ms acquire; work 15s; release
    client B when variant=defer: try; at 1s acquire; work 5s; release
    fault disconnect B at 2500us when variant=defer
    fault crash A {dial} when variant=move,defer,rematch
  dial:
    label: [A crashes, A 的崩溃点：]
    places:
      - {value: before SETNX, label: [at the start, 加锁之前]}
      - {value: before EXPIRE, label: [after one command, 第一条命令后]}
      - {value: after EXPIRE, label: [with the lock, 拿到锁之后]}
  axis: [1ms 6, 4ms 32, 50s 100]
  keep: [redis exec B DEL]
  rule: eventual-release
  rounds:
    move:
      label: ["SETNX, then EXPIRE", 先 SETNX 再 EXPIRE]
    defer:
      label: [DEL in defer, defer 里删 key]
      axis: [4ms 36, 10ms 46, 14ms 66, 50s 100]
    rematch:
      label: [one SET, 一条 SET]
      values: [before SET, after SET, at 3ms]

redis/02-del-mis-delete:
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
    label: [A works for, A 的业务耗时]
    values: 150ms 250ms 350ms 450ms 550ms 650ms 750ms 850ms 950ms 1050ms 1150ms 1250ms
  axis: [300ms 19, 500ms 35, 1800ms 93, 2500ms 100]
  keep: [redis exec A GET, redis exec A DEL, redis exec A release.lua]
  rule: only-owner-releases
  sheets: {script: {}}
  rounds:
    meet:
      label: [all goes well, 正常流程]
      values: [150ms]
    move:
      label: [plain DEL, 直接 DEL]
    check:
      label: ["GET, then DEL", 先 GET 再 DEL]
    check-paused:
      label: ["GET, then DEL", 先 GET 再 DEL]
    check-gap:
      label: ["GET, then DEL", 先 GET 再 DEL]
      scenario: |
        store redis
        lock lock:order:1
        param kind=redis/plain/get-then-delete ttl=300ms long=3s pause=750ms renew=off poll=98ms
        until 2500ms
        variant check-gap
        client A: acquire; work 200ms; release
        client B: at 301ms acquire ttl=$long; work 2190ms
        fault pause A {dial} for $pause
      dial:
        label: [A pauses, A 的停顿点：]
        places:
          - {value: before GET, label: [before the check, 校验之前]}
          - {value: before DEL, label: [after the check, 校验之后]}
          - {value: after DEL, label: [after the DEL, 删除之后]}
      axis: [300ms 35, 1200ms 97, 2500ms 100]
    race:
      label: ["why not GET, then DEL?", 为什么不先 GET 再 DEL？]
      values: [750ms]
      axis: [300ms 35, 1200ms 97, 2500ms 100]
    script-paused:
      label: [check in a script, Lua 脚本校验]
    rematch:
      label: [check in a script, Lua 脚本校验]

redis/05-watchdog:
  scenario: |
    store redis
    lock lock:order:1
    check one-at-work mutual-exclusion eventual-release only-owner-renews
    param kind=redis/plain ttl=30s renew=off poll=10s
    until 104s
    variant meet
    variant move
    variant longer ttl=60s
    variant blind kind=redis/plain/renew-without-owner
    variant blind-evicted kind=redis/plain/renew-without-owner
    variant rematch renew=on
    variant evicted renew=on
    variant cut-off renew=on
    variant crash renew=on
    client A when variant=meet,move,longer,blind,blind-evicted,rematch,evicted,crash: acquire; work {dial}; release
    client A when variant=cut-off: acquire; work {dial} until-lost; release
    client B when variant=meet,move,longer,blind,rematch,cut-off,crash: at 1s acquire; work 9s; release
    client B when variant=blind-evicted,evicted: at 16s acquire; work 85s; release
    fault evict lock:order:1 from redis at 15500ms when variant=blind-evicted,evicted
    fault partition A redis from 15s to 60s when variant=cut-off
    fault crash A at 42s when variant=crash
  dial:
    label: [A works for, A 的业务耗时]
    values: 10s 15s 20s 25s 30s 35s 40s 45s 50s 55s 60s 65s 70s 75s 80s 85s
  axis: [104s 100]
  rule: one-at-work
  sheets: {lease: {}}
  rounds:
    meet:
      label: [all goes well, 正常流程]
      values: [10s]
    move:
      label: [one lease, 不续期]
    longer:
      label: [a longer lease, 调大过期时间]
    blind:
      label: [renew blindly, 不校验就续期]
    blind-evicted:
      label: [renew blindly, 不校验就续期]
      rule: only-owner-renews
    blind-fault:
      label: [renew blindly, 不校验就续期]
      scenario: |
        store redis
        lock lock:order:1
        check only-owner-renews
        param kind=redis/plain/renew-without-owner ttl=30s poll=10s
        until 104s
        variant blind-fault
        client A: acquire; work 75s until-lost; release
        client B: at 6s acquire; work 25s; release
        fault {dial}
      dial:
        label: [the fault is, 故障是]
        places:
          - {value: pause A at 15s for 10s, label: [a short pause, 短时间停顿]}
          - {value: crash A at 15s, label: [a crash, 崩溃]}
          - {value: evict lock:order:1 from redis at 15s, label: [an evicted key, key 被淘汰]}
          - {value: partition A redis from 15s to 55s, label: [a long cut-off, 长时间断网]}
      rule: only-owner-renews
    evicted:
      label: [renew if ours, 先校验再续期]
      rule: only-owner-renews
    rematch:
      label: [renew if ours, 先校验再续期]
    cut-off:
      label: ["and if A is cut off?", A 断网了呢？]
      values: [75s]
      axis: [50s 92, 104s 100]

consul/02-session-invalidated:
  scenario: |
    store consul etcd
    lock lock:export
    check one-at-work
    param kind=consul/plain ttl=15s
    until 44s
    variant meet
    variant on-etcd kind=etcd/plain
    variant move
    variant longer ttl=30s
    variant shorter ttl=10s
    variant rematch
    client A when variant=meet,move,longer,shorter: acquire; work {dial} per-file=4s; release
    client A when variant=on-etcd,rematch: acquire; work {dial} per-file=4s until-lost; release
    client B: at 500ms acquire; work 8s; release
    fault expire A at 1s
  dial:
    label: [A's copying takes, A 复制文件耗时]
    values: 4s 8s 12s 16s 20s 24s 28s 32s 36s 40s
  axis: [24s 78, 44s 100]
  rule: one-at-work
  rounds:
    on-etcd:
      label: [the same on etcd, 换成 etcd]
      values: [8s]
      axis: [10s 94, 44s 100]
    move:
      label: [a long copy, 复制耗时很长]
    longer:
      label: [twice the TTL, TTL 加倍]
    shorter:
      label: [a shorter TTL, 调小 TTL]
    rematch:
      label: [the work stops, 丢锁就停]

fencing/01-stale-write:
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
    label: [A pauses for, A 的停顿时长]
    values: 5s 10s 15s 20s 25s 30s 35s 40s 45s 50s
  axis: [40s 48, 54s 84, 66s 100]
  keep: [sqlite exec A SELECT]
  rule: no-stale-write
  sheets: {write: {}}
  rounds:
    move:
      label: [any write passes, 不校验 token]
    check-lock:
      label: [check the lock, 先检查锁]
    check-token:
      label: ["SELECT, then UPDATE", 先 SELECT 再 UPDATE]
    rematch:
      label: [token in WHERE, WHERE 里校验]

etcd/05-revision-as-token:
  scenario: |
    store etcd sqlite
    lock lock:price
    resource price=100
    check no-lost-update
    param kind=etcd/plain ttl=9s resource=etcd
    until 18s
    variant meet
    variant move
    variant token resource=row-fenced
    variant rematch resource=etcd-guarded
    client A: acquire; read price; work 2s; write price=80; release
    client B: at 1500ms acquire; read price; work 6s; write price=120; release
    fault pause A at 1s for {dial} when variant=move,token,rematch
  dial:
    label: [A pauses for, A 的停顿时长]
    values: 1s 2s 3s 4s 5s 6s 7s 8s 9s 10s 11s 12s 13s 14s
  axis: [9s 36, 11s 62, 18s 100]
  headline: holders
  keep: [etcd exec A GET price, etcd exec B GET price, sqlite exec B SELECT]
  rule: no-lost-update
  rounds:
    move:
      label: [a plain Put, 直接 Put]
    token:
      label: [a token at the write, 写入时校验 token]
    rematch:
      label: [a Txn checks the lock, Txn 校验锁]

why/03-lock-and-transaction:
  scenario: |
    store postgres
    lock lock:like:1:ann
    check mutual-exclusion no-duplicates
    param ttl=9s pause=30ms isolation=repeatable-read order=plain-inside
    until 80ms
    variant meet
    variant move
    variant wrapper order=plain-helper
    variant read-committed isolation=read-committed
    variant rematch order=plain-outside
    client A: lock-and-like
    client B: at 16ms lock-and-like
    fault pause A {dial} for $pause when variant=move,wrapper,read-committed,rematch
  dial:
    label: [A pauses, A 的停顿点：]
    places:
      - {value: before BEGIN, label: [before BEGIN, BEGIN 之前]}
      - {value: before SELECT, label: [before its check, 查询之前]}
      - {value: before COMMIT, label: [before COMMIT, COMMIT 之前]}
      - {value: after COMMIT, label: [after COMMIT, COMMIT 之后]}
  axis: [5ms 13, 7ms 26, 10ms 34, 16ms 36, 21ms 50, 23ms 63, 28ms 78, 42ms 85, 80ms 100]
  rule: no-duplicates
  rounds:
    move:
      label: [unlock first, 先释放锁]
    wrapper:
      label: [defer in a helper, 辅助函数里 defer]
    read-committed:
      label: [read committed, 读已提交]
    rematch:
      label: [commit first, 先提交]
      axis: [10ms 32, 38ms 52, 42ms 64, 56ms 67, 68ms 98, 80ms 100]

redis/09-failover:
  scenario: |
    store redis sqlite
    lock lock:price
    resource price=100
    check mutual-exclusion no-stale-write
    param kind=redis/plain ttl=30s renew=on fencing=on first-token=33 resource=row-fenced
    param replicas=2 sentinels=3 lag=100ms down-after=2s min-replicas=0
    until 8s
    variant meet
    variant move
    variant faster lag=50ms
    variant min-replicas min-replicas=1
    variant rematch resource=row-versioned
    client A: try; read price; work 7s; write price=80; release
    client B: at 4s try; read price; work 1s; write price=120; release
    fault kill primary at {dial}
  dial:
    label: [the primary dies at, 主节点宕机时刻：]
    values: 0s 20ms 40ms 60ms 80ms 100ms 120ms 140ms 160ms 180ms 200ms
  axis: [100ms 22, 300ms 36, 2s 46, 4s 56, 8s 100]
  rule: no-stale-write
  rounds:
    move:
      label: [the finished lock, 最终版]
    faster:
      label: [a faster copy, 加快同步]
    min-replicas:
      label: [a replica required, 要求从节点在线]
    rematch:
      label: [a version column, 版本号]

database/04-for-update:
  scenario: |
    store postgres
    lock lock:stock
    resource stock=100
    check no-stale-write
    param kind=rowlock/plain resource=stock-check-lock idle-timeout=0s
    until 3500ms
    variant meet
    variant move
    variant timeout idle-timeout=10s
    variant rematch resource=stock-in-lock
    client A: acquire; work 2900ms; write stock=80; release
    client B: at 100ms acquire; work 200ms; write stock=120; release
    fault disconnect A at {dial} when variant=move,timeout,rematch
  dial:
    label: [A's connection breaks at, A 的连接断开时刻：]
    values: 200ms 400ms 600ms 800ms 1s 1200ms 1400ms 1600ms 1800ms 2s 2200ms 2400ms 2600ms
  axis: [2s 24, 3s 56, 3500ms 100]
  headline: holders
  keep: [2s postgres exec A SELECT]
  rule: no-stale-write
  rounds:
    meet:
      label: [all goes well, 正常流程]
      values: [1s]
      scenario: |
        store postgres
        lock lock:stock
        resource stock=100
        check no-stale-write
        param kind=rowlock/plain resource=stock-on-pool idle-timeout=0s
        until 3500ms
        variant meet
        client A: acquire; work 2900ms; write stock=80; release
        client B: at 100ms acquire; work 200ms; write stock=120; release
      axis: [200ms 20, 2800ms 72, 3500ms 100]
    move:
      label: [another connection, 另一个连接写入]
    timeout:
      label: [an idle timeout, 事务空闲超时]
    rematch:
      label: [the lock's transaction, 在加锁事务里写]
