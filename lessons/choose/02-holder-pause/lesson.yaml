headline: holders
ending: table
main-variants: [row, row-timeout, etcd, etcd-fenced]

variants:
  row:
    label: [row lock, 行锁]
  row-timeout:
    label: [row+timeout, 行锁加超时]
  table:
    label: [lock table, 锁记录表]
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
    label: ["lock table, tokens", 锁记录表 + token]
  redis-fenced:
    label: ["Redis, tokens", Redis + token]
  zookeeper-fenced:
    label: ["ZooKeeper, tokens", ZooKeeper + token]
  etcd-fenced:
    label: ["etcd, tokens", etcd + token]
  consul-fenced:
    label: ["Consul, tokens", Consul + token]

postponed:
  a-paused: 7003ms
  a-wakes: a-has-written

table:
  ask:
    - "The same pause, run on every store: what stops A's late write?"
    - 各种锁遇到同样的停顿，怎样才能拦住 A 恢复后的写入？
  title: [lock, 锁]
  columns:
    - title: [pause to B's lock, 停顿到 B 拿到锁]
      measure: b-granted
    - title: [A's plain write, A 写入无兜底]
      measure: a-writes
      judged: true
    - title: [A's guarded write, A 写入有兜底]
      measure: a-writes
      judged: true
      partner: true
  partners:
    row-timeout: row-same-tx
  partner-suffix: -fenced

keywords:
  - which lock is safest, reliability, CP versus AP, Redis versus ZooKeeper, 可靠性, 安全性, 对比
