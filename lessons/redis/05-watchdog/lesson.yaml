headline: holders
ending: workers
main-variants: [no-renewal, watchdog, watchdog-crash]
pair: [no-renewal, watchdog]

variants:
  no-renewal:
    label: [no renewal, 不续期]
    skipped-marks: [a-granted, b-waits, lease-over, a-releases]
    skipped-questions: [b-waits]
  explicit-lease:
    label: [fixed lease, 固定 TTL]
  watchdog:
    label: [watchdog, 看门狗]
    skipped-marks: [a-granted, b-waits, b-asks-again]
  watchdog-crash:
    label: [A crashes, A 崩溃]
    skipped-marks: [a-granted, b-waits, b-asks-again, a-crashes]

teaches:
  - {en: 'watchdog', zh: '看门狗'}

keywords:
  - Redisson watchdog, lockWatchdogTimeout, leaseTime, waitTime, tryLock, automatic renewal, business logic runs longer, 看门狗, 自动续期, 业务没执行完, 锁提前过期, 指定过期时间不生效
  - how the watchdog works, renewal interval, 30 seconds, 10 seconds, extend automatically, heartbeat, daemon thread, 看门狗机制, 续期原理, 守护线程
  - what is a watchdog, write a watchdog, watchdog thread, 什么是看门狗, 手写看门狗, 看门狗线程
  - The work outlasts the lease, 工作比租约还长

also-asked:
  - Why is my lock released automatically before my code has finished?
  - How do I keep a lock alive until my task is done?
  - Why does the lock disappear after 30 seconds?
  - 上一个任务还没跑完，下一个怎么就进来了？
  - 长任务怎么一直持有锁？
  - 锁到期了，程序还在执行，怎么自动延长？

released:
  attack-last: true
