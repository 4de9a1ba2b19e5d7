route: [variant process-dies, code acquire, variant host-lost-for-ever, variant host-lost]

sheets:
  acquire:
    title: [Locking the row, 锁住这一行]
    blocks:
      - run: process-dies
        of: impl/plain/inrow/lock.go
        whole: [lockSQL, acquire]
    say:
      - "The database does the waiting. No line sets an expiry: the lock lasts as long as the transaction `tx`."
      - "等待由数据库来做。没有哪一行设置过期时间：事务 `tx` 不结束，锁就一直在。"
