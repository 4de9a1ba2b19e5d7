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
  - {en: 'lock-delay', zh: 'lock-delay'}

keywords:
  - session TTL, invalidated, twice the TTL, health check, serfHealth, behavior delete, 会话失效, 健康检查
  - lock not released after the process dies, session expiry takes longer, destroy

released:
  title: [When a session of Consul ends, Consul 的会话何时结束]
