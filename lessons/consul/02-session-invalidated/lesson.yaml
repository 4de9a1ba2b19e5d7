headline: wait:B
ending: grant:B
main-variants: [release, crash]

variants:
  release:
    label: [A releases, A 释放]
  crash:
    label: [A crashes, A 崩溃]
  delete:
    label: ["crash, delete keys", 崩溃后删除 key]

teaches:
  - {en: 'Consul', zh: 'Consul'}
  - {en: 'lock-delay', zh: 'lock-delay'}

keywords:
  - session TTL, invalidated, twice the TTL, health check, serfHealth, behavior delete, 会话失效, 健康检查
  - lock not released after the process dies, session expiry takes longer, destroy
  - 持有者崩溃后，Consul 多久释放锁
  - a new leader restarts the session timers, 重新选举

also-asked:
  - Why can nobody acquire a Consul key after its session was destroyed?
  - How long does Consul keep the lock of a crashed holder?
  - What must my job do when its Consul session is invalidated?
  - Consul 会话销毁后，为什么谁都加不上锁？
  - 进程崩溃后，Consul 的锁要多久才能再拿到？
  - Consul 会话失效时，正在执行的任务该怎么办？
