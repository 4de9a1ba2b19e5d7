route: [variant process-dies, code acquire, variant host-lost-for-ever, variant host-lost]

sheets:
  acquire:
    title: [Locking the row, 开事务，加行锁]
    blocks:
      - run: process-dies
        of: impl/plain/inrow/lock.go
        whole: [lockSQL, acquire]
    say:
      - "The database does the waiting. No line sets an expiry: the lock lasts as long as the transaction `tx`."
      - "拿不到锁就阻塞在数据库端。代码里没有设过期时间：事务 `tx` 不结束，锁就一直在。"
