level: more
headline: holders
ending: table
route: [row, row-timeout, etcd, etcd-fenced]

variants:
  row:
    label: [row lock, 行锁]
  row-timeout:
    label: [row+timeout, 行锁加超时]
  table:
    label: [lock table, 锁表]
  redis:
    label: [Redis, Redis]
  zookeeper:
    label: [ZooKeeper, ZooKeeper]
  etcd:
    label: [etcd, etcd]
  consul:
    label: [Consul, Consul]
  row-same-tx:
    label: ["row, one transaction", 行锁，同一事务]
  table-fenced:
    label: ["lock table, tokens", 锁表加令牌]
  redis-fenced:
    label: ["Redis, tokens", Redis 加令牌]
  zookeeper-fenced:
    label: ["ZooKeeper, tokens", ZooKeeper 加令牌]
  etcd-fenced:
    label: ["etcd, tokens", etcd 加令牌]
  consul-fenced:
    label: ["Consul, tokens", Consul 加令牌]

postponed:
  a-paused: 7003ms
  a-wakes: a-has-written

table:
  ask:
    - "The same pause, run on every store: what stops A's late write?"
    - 同样的暂停在每种存储上各跑一遍：什么能挡住 A 迟到的写入？
  title: [lock, 锁]
  columns:
    - title: [pause to B's lock, 暂停到 B 拿到锁]
      measure: b-granted
    - title: [A's plain write, A 直接写入]
      measure: a-writes
      judged: true
    - title: [A's guarded write, A 带防护写入]
      measure: a-writes
      judged: true
      twin: true
  twins:
    row-timeout: row-same-tx
  twin-suffix: -fenced

keywords:
  - which lock is safest, reliability, CP versus AP, Redis versus ZooKeeper, 可靠性, 安全性, 对比
