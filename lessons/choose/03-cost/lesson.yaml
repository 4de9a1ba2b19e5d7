headline: cost
ending: table
main-variants: [row, redis, zookeeper]
rows: [requests]

variants:
  row:
    label: [row lock, 行锁]
    skipped-marks: [again, handed-on] # The stops add little to the story.
  table:
    label: [lock table, 锁记录表]
  redis:
    label: [Redis, Redis]
    skipped-marks: [again, handed-on] # The stops add little to the story.
  zookeeper:
    label: [ZooKeeper, ZooKeeper]
    skipped-marks: [again, handed-on] # The stops add little to the story.
  etcd:
    label: [etcd, etcd]
  consul:
    label: [Consul, Consul]

postponed:
  nine-wait: told

table:
  ask:
    - "The same work, run on every store: what does a lock cost one client, and 10 that compete from 4 s on?"
    - 同样的场景：先是单个客户端加锁，4 s 起十个客户端抢锁。各种锁的开销有多大？
  title: [lock, 锁]
  columns:
    - title: [requests, 加解锁请求数]
      measure: next
    - title: [to lock, 加锁耗时]
      measure: took
    - title: [unlock to grant, 交接耗时]
      measure: hand-off
    - title: [requests of 10, 竞争时请求数]
      measure: requests
    - title: [wake-ups, 唤醒次数]
      measure: woken

keywords:
  - performance, benchmark, Redis versus ZooKeeper versus etcd, which is faster, 性能对比, 效率, 选型
