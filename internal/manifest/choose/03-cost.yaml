level: more
headline: cost
ending: table
route: [row, redis, zookeeper]
rows: [requests]

variants:
  row:
    label: [row lock, 行锁]
    aside-marks: [again, handed-on] # The stops add little to the story.
  table:
    label: [lock table, 锁表]
  redis:
    label: [Redis, Redis]
    aside-marks: [again, handed-on] # The stops add little to the story.
  zookeeper:
    label: [ZooKeeper, ZooKeeper]
    aside-marks: [again, handed-on] # The stops add little to the story.
  etcd:
    label: [etcd, etcd]
  consul:
    label: [Consul, Consul]

postponed:
  nine-wait: told

table:
  ask:
    - "The same work, run on every store: what does a lock cost one client, and 10 that compete from 4 s on?"
    - 同样的工作在每种存储上各跑一遍：一个客户端加锁、十个客户端从 4 s 起争抢，开销各有多大？
  title: [lock, 锁]
  columns:
    - title: [requests, 加解锁请求数]
      measure: next
    - title: [to lock, 加锁用时]
      measure: took
    - title: [unlock to grant, 释放到获锁]
      measure: hand-off
    - title: [requests of 10, 争抢请求数]
      measure: requests
    - title: [wake-ups, 争抢唤醒数]
      measure: woken

keywords:
  - performance, benchmark, Redis versus ZooKeeper versus etcd, which is faster, 性能对比, 效率, 选型
