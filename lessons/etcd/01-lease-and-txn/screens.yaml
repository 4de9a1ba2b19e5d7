route: [variant textbook, code grant, code join, variant textbook-crash]

sheets:
  grant:
    title: [First a lease, 先申请 Lease]
    blocks:
      - run: textbook
        of: impl/plain/onetcd/lock.go
        whole: [grant]
    say:
      - "A watchdog renews the lease from now on, also while we wait. The release revokes it, which deletes our key."
      - "申请之后看门狗就开始续期，等锁期间也不停。释放锁就是撤销 Lease，key 随之删除。"
  join:
    title: [Then a key in the queue, 再写入 key 排队]
    blocks:
      - run: textbook
        of: impl/plain/onetcd/lock.go
        whole: [join]
    say:
      - "The key with the lowest revision has the lock, and each waiter watches the key just before its own. Revisions only grow, so ours is also the token."
      - "谁的 revision 最小，谁就持有锁，等待者只监听前一个 key。revision 单调递增，所以也用作 token。"
