level: course
headline: outage:B
ending: table
route: [redis, zookeeper, row]

variants:
  row:
    label: [row lock, 行锁]
    aside-marks: [a-works, b-waits, a-crashes, let-go]
  table:
    label: [lock table, 锁表]
    aside-questions: [b-waits] # Too much happens before the answer.
  redis:
    label: [Redis, Redis]
    aside-marks: [a-works, b-waits, a-crashes, let-go]
    aside-questions: [b-waits]
  zookeeper:
    label: [ZooKeeper, ZooKeeper]
    aside-marks: [a-works, b-waits, a-crashes, let-go]
  etcd:
    label: [etcd, etcd]
    aside-questions: [b-waits] # Too much happens before the answer.
  consul:
    label: [Consul, Consul]
    aside-questions: [b-waits] # Too much happens before the answer.

table:
  ask:
    - Which lock? etcd and Consul, like ZooKeeper, keep it on a majority of servers, so it survives a failover. These results are for a crashed process, not a lost host. Consul waits two TTLs from A's last renewal, and 15 s more.
    - 选哪把锁？etcd 和 Consul 跟 ZooKeeper 一样，把锁存在过半的服务器上，经得起故障转移。这些结果只针对进程崩溃，不含整机消失。Consul 从 A 最后一次续期起等两个 TTL，再多等 15 s。
  title: [lock, 锁]
  columns:
    - title: [crash to B, 崩溃到接手]
      measure: free
    - title: [B waits for, B 在等什么]
      words:
        row: [A's host to hang up, A 的主机关闭连接]
        table: [the lease's end, 租约到期]
        redis: [the lease's end, 租约到期]
        zookeeper: [the session's end, 会话过期]
        etcd: [the lease's end, 租约到期]
        consul: ["two TTLs, a safety gap", 两个 TTL 加安全间隔]
    - title: [choose it if, 什么时候选它]
      words:
        row: [work is short; set a timeout, 工作很短，且设了超时]
        table: [you have only a database, 手头只有数据库]
        redis: [two holders only waste work, 多一个持有者只是白干]
        zookeeper: [it must survive a failover, 故障转移也不能丢锁]
        etcd: ["the same, and you run etcd", 同上，且已经在用 etcd]
        consul: ["the same, and you run Consul", 同上，且已经在用 Consul]

keywords:
  - Redis versus ZooKeeper versus etcd versus database, which to choose, holder crashes, recovery time, 选型, 对比, 区别, 方案
  - ways to implement a distributed lock, pros and cons, trade-offs, 实现方式, 优缺点

released:
  title: ["The same crash, side by side", 同一次崩溃，逐一对照]
  attack-last: true
