headline: cost
ending: table
main-variants: [poll, subscribe, message-lost]

variants:
  poll:
    label: [polling, 轮询]
    skipped-marks: [third-time, fourth-time, fifth-time] # The stops add little to the story.
  subscribe:
    label: [subscribing, 订阅]
    skipped-marks: [second-time, third-time, fourth-time, fifth-time] # The stops add little to the story.
  poll-crowd:
    label: ["9 waiters, polling", 9 个等待者轮询]
  subscribe-crowd:
    label: ["9 waiters, subscribing", 9 个等待者订阅]
  message-lost:
    label: [lost message, 通知丢失]

table:
  ask:
    - "With one waiter, and run again with nine: how fast, and at what cost?"
    - 等待者分别为一个和九个时，交接多快，开销多大？
  title: [variant, 方案]
  columns:
    - title: [mean hand-off, 平均交接时间]
      measure: hand-off
    - title: [requests in all, 请求总数]
      measure: all

teaches:
  - {en: 'subscri|\bpublish', zh: '订阅'}

keywords:
  - how Redisson waits and learns of a release, 没抢到锁, retry, spin, polling, pub/sub, waitTime, blocking, wake up, Subscribe timeout, Unable to acquire subscription lock, 自旋, 重试, 阻塞等待, 唤醒
  - missed or lost wake-up, unlock message missed, waiter not notified, sleeps although the lock is free, 唤醒丢失, 错过解锁消息
