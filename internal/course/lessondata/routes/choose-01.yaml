route: [run meet, code locks, run by-row, attack, code all]

scenario: |
  store postgres redis
  lock lock:order:1
  param kind=rowlock/plain ttl=15s poll=1s bound=30s
  until 40s
  variant meet kind=redis/plain fencing=on
  variant by-row
  variant move
  client A: acquire; work 10s; release
  client B: at 6s acquire; work 3s; release
  fault {dial}
dial:
  label: [A, A]
  places:
    - {value: pause A at 7s for 5s, label: [pauses, 暂停]}
    - {value: crash A at 7s, label: [crashes, 进程崩溃]}
    - {value: vanish A at 7s, label: [loses power, 整机断电]}
axis: [25s 85, 40s 100]
rule: eventual-release
goal: [Make the row lock block B for ever., 让行锁把 B 永远卡住。]
question: ["What leaves a row lock taken for ever?", 什么情况下，行锁会一直被占着？]

sheets:
  locks:
    title: [A row lock has no lease, 行锁没有租约]
    blocks:
      - caption: ["In a transaction, this locks a row. Others wait inside the database", 在事务里执行它，就锁住了一行。别人在数据库里等]
        of: impl/plain/inrow/lock.go
        whole: [lockSQL]
      - caption: ["The end of the transaction frees it", 事务结束，锁就释放]
        of: impl/plain/inrow/lock.go
        whole: [release]
    say:
      - Unlike a lock table, a **row lock** is the database's own lock. This is `impl/plain/inrow`, on PostgreSQL. Next it meets the same crash.
      - 和锁表不同，**行锁**是数据库自己的锁。这里运行的是 `impl/plain/inrow`，数据库是 PostgreSQL。接下来让它经历同一次崩溃。
  all:
    chart: true
    say:
      - These are the production locks of `impl/`, and all leases have the same TTL. etcd and Consul are stores like ZooKeeper, so take the one that you already run. Consul waits two TTLs, and then a safety gap.
      - 这是 `impl/` 里的生产级实现，租约的 TTL 都一样。etcd 和 Consul 是跟 ZooKeeper 同类的存储，手头有哪个就用哪个。Consul 要等两个 TTL，再加一段安全间隔。

results:
  - if: breaks
    say:
      - Nobody closes A's connection, and its transaction has no time limit. A lease would have ended by itself. Set a timeout for idle transactions.
      - 没有人关闭 A 的连接，它的事务又没有时限。换成租约，早就自己到期了。要给空闲事务设上超时。
    claims: B.acquire = waiting; owner at end = A
  - if: A.release = ok
    say:
      - A row lock has no lease that could end, so A keeps it through the pause. B waits until A is done.
      - 行锁没有会到期的租约，A 暂停时锁也还在。B 一直等到 A 做完。
    claims: owner at 11s = A; B.acquire = ok
  - say:
      - A's operating system closes its connection, so B has the lock {B.acquire.at - 7s} later.
      - A 的操作系统关闭了它的连接，{B.acquire.at - 7s} 后 B 就拿到了锁。
    claims: B.acquire.at < 7010ms

rounds:
  meet:
    label: [Redis, Redis]
    shown: crash A at 7s
    stops:
      - at: start
        say:
          - A's process will crash while B is waiting. First comes your finished Redis lock, here with a TTL of {$ttl}.
          - B 正等着的时候，A 的进程会崩溃。先看你造好的那把 Redis 锁，这里的 TTL 是 {$ttl}。
        claims: owner at 6500ms = A; B.acquire.start < 7s
      - at: B return acquire
        say:
          - Redis takes no notice of the crash, and goes only by the lease. B had to wait out the {B.acquire.at - 7s} that were left.
          - Redis 不理会崩溃，只认租约。剩下的 {B.acquire.at - 7s}，B 只能等它走完。
        claims: owner at 19s = A; owner at {now} = B
  by-row:
    label: [a row lock, 行锁]
    shown: crash A at 7s
    stops:
      - at: B return acquire
        say:
          - A's operating system closed its connection, which ended the transaction. B has the lock after {B.acquire.at - 7s}, since no timer had to run out.
          - A 的操作系统关闭了它的连接，事务随之结束。不用等任何超时，{B.acquire.at - 7s} 后 B 就拿到了锁。
        claims: owner at {now} = B; B.acquire.at < 7010ms
  move:
    label: [a row lock, 行锁]
    shown: vanish A at 7s
