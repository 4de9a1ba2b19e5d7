route: [variant textbook, code grant, code join, variant textbook-crash]

sheets:
  grant:
    title: [First a lease, 先要一份租约]
    blocks:
      - run: textbook
        of: impl/plain/onetcd/lock.go
        whole: [grant]
    say:
      - "A watchdog renews the lease from now on, also while we wait. The release revokes it, which deletes our key."
      - "从现在起看门狗就开始续期，等待期间也一样。释放就是撤销租约，自己的键随之删除。"
  join:
    title: [Then a key in the queue, 再用一个键排队]
    blocks:
      - run: textbook
        of: impl/plain/onetcd/lock.go
        whole: [join]
    say:
      - "The key with the lowest revision has the lock, and each waiter watches the key just before its own. Revisions only grow, so ours is also the token."
      - "修订号最小的键持有锁，每个等待者只监听排在自己前面的那个键。修订号只增不减，所以它也就是令牌。"
