level: more
headline: holders
ending: data
route: [no-delay, delay-15s, longer-pause, longer-pause-fenced]
pair: [longer-pause, longer-pause-fenced]

variants:
  no-delay:
    label: [no lock-delay, 无锁延迟]
  delay-15s:
    label: [15 s lock-delay, 锁延迟 15 s]
  longer-pause:
    label: [longer pause, 暂停更久]
  longer-pause-fenced:
    label: ["longer pause, tokens", 暂停更久，查令牌]

keywords:
  - LockDelay, 15 seconds, cannot acquire again, Chubby, 锁延迟
  - delay before the lock can be taken again after release or invalidation
