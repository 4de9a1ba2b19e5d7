route: [variant shared-session, variant session-each, code open, code try]

sheets:
  open:
    title: [A session for each call, 每次调用一个会话]
    blocks:
      - run: session-each
        of: impl/plain/onconsul/lock.go
        whole: [open]
    say:
      - "A watchdog renews the session from now on. If it expires, its keys stay closed for one more TTL, so that a slow holder has time to stop."
      - "从现在起看门狗就给会话续期。会话一旦过期，它的键还要再关闭一个 TTL，让慢了的持有者来得及停手。"
  try:
    title: [One try, 一次尝试]
    blocks:
      - run: session-each
        of: impl/plain/onconsul/lock.go
        whole: [try]
    say:
      - "We have the lock if the key names our session. Otherwise a blocking `Get` waits until the key changes, and we try again."
      - "键上写的是自己的会话，就拿到了锁。否则用阻塞的 `Get` 等到键有变化，再试一次。"
