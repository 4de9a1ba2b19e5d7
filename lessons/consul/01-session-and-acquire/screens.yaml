route: [variant shared-session, variant session-each, code open, code try]

sheets:
  open:
    title: [A session for each call, 每次加锁都新建会话]
    blocks:
      - run: session-each
        of: impl/plain/onconsul/lock.go
        whole: [open]
    say:
      - "A watchdog renews the session from now on. If it expires, its keys stay closed for one more TTL, so that a slow holder has time to stop."
      - "创建之后看门狗就开始续期。本例设为会话过期后冷却一个 TTL，让变慢的持有者来得及中止业务。"
  try:
    title: [One try, 尝试加锁]
    blocks:
      - run: session-each
        of: impl/plain/onconsul/lock.go
        whole: [try]
    say:
      - "We have the lock if the key names our session. Otherwise a blocking `Get` waits until the key changes, and we try again."
      - "key 绑定的是自己的会话，就是加锁成功。否则用 `Get` 阻塞查询，等 key 有变化再重试。"
