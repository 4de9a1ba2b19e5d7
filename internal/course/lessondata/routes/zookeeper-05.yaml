route: [run meet, code session, attack, mend, fix]

scenario: |
  store zookeeper sqlite
  lock lock:report
  resource report=0
  check mutual-exclusion no-stale-write
  param kind=zookeeper/plain ttl=12s resource=row
  until 38s
  variant meet
  variant move
  variant check-lock resource=row-check-lock
  variant rematch resource=row-fenced
  client A: acquire; work 3s; write report=1; release
  client B: at 1s acquire; work 2s; write report=2; release
  fault pause A before UPDATE for {dial} when variant=move,check-lock,rematch
dial:
  label: [A pauses for, A 暂停]
  values: 2s 4s 6s 8s 10s 12s 14s 16s 18s 20s 22s 24s 26s 28s 30s 32s
axis: [38s 100]
rule: no-stale-write
edge: true
goal: ["What is the shortest pause that makes A overwrite B's report?", A 最少暂停多久，就会覆盖 B 写的报表？]
question: ["When does A overwrite B's report?", A 什么时候会覆盖 B 写的报表？]
ask: ["A wrote after its session had ended. Which change saves the report?", 会话结束后 A 还在写入。哪个改法能保住报表？]

sheets:
  session:
    title: [How A knows that it has the lock, A 怎么知道自己持有锁]
    blocks:
      - of: impl/plain/onzookeeper/lock.go
        whole: [watchdog]
    say:
      - This lock is careful, and keeps checking that its node is still there. But all this runs in A's process, and so do the session's heartbeats.
      - 这把锁很小心，会不断检查节点还在不在。可这些代码都在 A 的进程里运行，心跳也是。

results:
  - if: breaks
    say:
      - A's session ended during the pause, and B wrote its report. Then A wakes, and writes an older one over it.
      - A 的会话在暂停期间结束，B 写好了报表。随后 A 醒来，用更旧的盖掉了它。
    claims: B.write.at < {A.write.at}; value report at end = 1
  - if: A.write = rejected
    say:
      - A's write comes last, but its token {A.token} is below B's {B.token}, so it is rejected.
      - A 的写入最后才到，但它的令牌 {A.token} 小于 B 的 {B.token}，被拒绝了。
    claims: A.token < {B.token}; value report at end = 2
  - if: A.release = not-held
    say:
      - Close. A wakes after its own deadline, and writes all the same. By luck, B's write comes later.
      - 就差一点。A 醒来时已经过了自己的期限，却照样写入。只是碰巧 B 写得更晚。
    claims: A.write = ok; A.write.at > {$ttl}; value report at end = 2
  - say:
      - A is back before its session of {$ttl} runs out. It keeps the lock, and B writes afterwards.
      - A 赶在 {$ttl} 的会话超时之前醒来，保住了锁。之后才轮到 B 写入。
    claims: A.release = ok; value report at end = 2

rounds:
  meet:
    label: [all goes well, 一切顺利]
    shown: 0s
    axis: [8s 92, 38s 100]
    stops:
      - at: start
        say:
          - A writes version 1 of a report, and B then version 2. ZooKeeper ends a session after {$ttl} without a heartbeat, its **session timeout**.
          - A 写报表的第 1 版，随后 B 写第 2 版。{$ttl} 收不到心跳，ZooKeeper 就结束会话，这就是**会话超时**。
        claims: value report at end = 2
      - at: sqlite exec B UPDATE
        say:
          - A wrote and released, and B's newer report stands. Each write carries its holder's token.
          - A 写完就释放了，最后留下的是 B 的新报表。每次写入都带着持有者的令牌。
        claims: A.release = ok; B.token > {A.token}
  move:
    label: [any write passes, 写入来者不拒]
    shown: 20s
    stops:
      - at: B return acquire
        say:
          - ZooKeeper rounded the timeout of {$ttl} up to its next tick. Then it ended A's session and deleted its node. A is frozen, and cannot hear of it.
          - 会话已超过 {$ttl} 的时限。ZooKeeper 定期检查，到下一次检查时才结束了 A 的会话，删掉了它的节点。A 冻结着，无从得知。
        claims: believers at {now} = A, B; owner at {now} = B
      - at: broken
        say:
          - A wakes after {dial}, and its write goes out at once. Its next heartbeat, a `SYNC`, is lost with the old connection.
          - A 在 {dial} 后醒来，写入马上发了出去。它的下一次心跳（`SYNC`）随旧连接一起丢了。
        claims: value report at {now} = 1; A.release = not-held
  check-lock:
    label: [ask the watchdog, 先问看门狗]
    shown: 20s
  rematch:
    label: [check the token, 检查令牌]
    shown: 20s
    stops:
      - at: sqlite exec B UPDATE
        say:
          - A loses its session as before. B writes, and the report's storage remembers its token {B.token}.
          - A 照样丢了会话。B 写入，存报表的一方记下它的令牌 {B.token}。
        claims: owner at {now} = B; B.write = ok
      - at: sqlite exec A UPDATE
        say:
          - After the same pause of {dial}, A's token {A.token} is too old. B's report stands.
          - 同样暂停 {dial} 之后，A 的令牌 {A.token} 已经太旧。B 的报表保住了。
        claims: A.write = rejected; value report at end = 2

patches:
  - label: ["compare the token in the report's UPDATE", 在报表的 UPDATE 里比较令牌]
    rounds: [rematch]
    code:
      - {from: impl/plain/internal/row/row.go, to: impl/plain/internal/row-fenced/row.go, in: [updateSQL], context: true}
    verdict:
      - ZooKeeper numbers its changes on a majority of its servers. Unlike a counter in Redis, this token does not go back in a failover.
      - ZooKeeper 的改动编号存在过半的服务器上。和 Redis 里的计数器不同，故障转移不会让这个令牌倒退。
  - label: ["ask the watchdog just before the write", 写入的前一刻先问看门狗]
    rounds: [check-lock]
    code:
      - {from: impl/plain/internal/row/row.go, to: impl/plain/internal/row-check-lock/row.go, in: [Write]}
    verdict:
      - A session is a lease like any other. The pause begins after the check, and no message from ZooKeeper reaches a frozen client.
      - 会话和别的租约没有两样。暂停发生在检查之后，ZooKeeper 的消息也叫不醒冻结的客户端。
