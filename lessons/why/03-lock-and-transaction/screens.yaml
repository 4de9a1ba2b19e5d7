route: [run meet, code order, attack, patches]

sheets:
  order:
    title: [The code of A and B, A 和 B 的点赞逻辑]
    blocks:
      - of: impl/plain/internal/like-unlock-first/like.go
        mark: [lease.Release, tx.Commit]
        text: |
          func (h Handler) Like(ctx context.Context) error {
            tx, err := h.DB.BeginTx(ctx, nil)
            defer tx.Rollback()
            lease, err := h.Locker.Acquire(ctx, h.Key)
            err = h.InsertIfMissing(ctx, tx)
            lease.Release(ctx)
            return tx.Commit()
          }
    say:
      - This database is set to repeatable read, so a transaction keeps seeing the data of its first query. The checks of `err` are left out, here and in the changes.
      - 这个库的隔离级别设成了可重复读，整个事务读的都是第一次查询时的快照。这里和后面的改法都省略了对 `err` 的检查。

rounds:
  meet:
    label: [all goes well, 正常流程]
    scenario: |
      store postgres
      lock lock:like:1:ann
      check mutual-exclusion no-duplicates
      param ttl=9s isolation=repeatable-read order=plain-inside
      until 80ms
      variant meet
      client A: lock-and-like
      client B: at 16ms lock-and-like
    axis: [12ms 48, 16ms 54, 28ms 98, 80ms 100]
    stops:
      - at: postgres exec B SELECT
        say:
          - Ann clicks "like" twice. A and B each take a lock, look for her like, and insert it if it is missing. A's **transaction** has committed, so B sees A's like, and inserts nothing.
          - 用户 Ann 连点了两次赞，请求分别落到 A 和 B。两边都是加锁后查点赞记录，没有就插入。A 的**事务**已经提交，所以 B 查得到记录，不再插入。
        claims: holds; A.lock-and-like = ok; owner at {now} = B; B.lock-and-like = already

puzzle:
  goal: [Ann has clicked twice. Get two likes by her into the table., Ann 连点了两次赞。想办法让数据库存下两条。]
  sign:
    - "The database shows two likes by Ann."
    - "数据库里有 Ann 的两条点赞记录。"
  say:
    - No lease runs out here, and the lock never fails. It is a row in a table, which a client takes and releases on another connection, outside its transaction.
    - 这道题不考虑锁过期，锁本身也不会出错。锁是表里的一条记录，加锁和释放走的是另一条连接，不在这个事务里。
  left-out:
    - "Not tried: a lease that runs out. A lock can still be lost, so add a **unique index** on post and person."
    - 本题未覆盖：锁过期。锁仍可能丢失，所以还要给（帖子，用户）建**唯一索引**兜底。
  ask: ["The lock never failed, and the like counts twice. What stops that?", 锁本身没问题，点赞却重复了，该怎么改？]
  interview:
    setting:
      - "A and B each handle one click. Each takes a lock, looks for Ann's like, and inserts one only if it finds none."
      - "A 和 B 各处理一次点击：先加锁，再查有没有 Ann 的赞，没有才插入。"
    grades:
      weak:
        - "“The lock must have expired.” Cannot say what the second client sees."
        - "“肯定是锁过期了。”说不出第二个客户端查到了什么。"
      solid:
        - "“A unlocks before it commits. B gets the lock, and cannot see the like yet.”"
        - "“A 先释放锁、后提交。B 拿到锁时，还看不到那条赞。”"
      strong:
        - "Also: “I lock before `BEGIN` and unlock after `COMMIT`. And I add a unique index, since a lock can be lost.”"
        - "还能说出：“`BEGIN` 之前加锁，`COMMIT` 之后释放。锁也可能丢，还得用唯一索引兜底。”"

  boards:
    - variant: inside
      label: [unlock first, 先释放锁]
      idea:
        - Nobody sees a like before its `COMMIT`. Is there a moment at which the lock is free, and the like is not yet visible?
        - "`COMMIT` 之前，别人看不到这条赞。有没有哪个时刻，锁已经释放，赞却还看不到？"
      verdict:
        - Two likes, although the two clients never had the lock at the same time.
        - 两个客户端从没同时持有锁，赞却存了两条。
      stops:
        - at: broken
          say:
            - Everybody sees an unlock at once, but nobody sees a like before its `COMMIT`. The second holder looked in between, found no like, and inserted one. This happens with any lock that does not end with the transaction, such as one on Redis.
            - 锁一释放，别人立刻就能拿到；赞却要等 `COMMIT` 之后才可见。第二个持有者正好在这中间查询，没查到，就又插入了一条。只要锁不随事务结束，换成 Redis 或别的锁也一样。
          claims: A.sends[COMMIT] = 1; B.sends[COMMIT] = 1; breaks
    - variant: helper
      label: [defer in a helper, 辅助函数里 defer]
      change: ["lock in a helper function that defers the unlock", 把加锁挪进辅助函数，用 defer 释放]
      code:
        - {from: impl/plain/internal/like-unlock-first/like.go, to: impl/plain/internal/like-helper/like.go, in: [insertLocked]}
      idea:
        - Compare the steps with those before the change. Has their order changed?
        - 对比一下改动前后的步骤，顺序变了吗？
      verdict:
        - The code looks tidier, and sends the same statements. The `defer` runs when the helper returns, and `Like` commits only after that.
        - 代码整洁了，发出的语句却完全一样。辅助函数一返回，`defer` 就释放了锁，而 `Like` 这之后才提交。
    - variant: outside
      label: [commit first, 先提交]
      change: ["lock before BEGIN, and then defer the unlock", 在 BEGIN 之前加锁，紧接着 defer 释放]
      right: true
      code:
        - {from: impl/plain/internal/like-unlock-first/like.go, to: impl/plain/internal/like/like.go, in: [Like]}
      idea:
        - You need the lock to be free while a like is not yet committed. Which of the two comes first now?
        - 你需要“锁已释放，赞却还没提交”。现在这两步谁先谁后？
      verdict:
        - The order is lock, `BEGIN`, `COMMIT`, unlock. The next holder starts only after the like is visible, and finds it.
        - 顺序是加锁、`BEGIN`、`COMMIT`、释放锁。下一个持有者开始时，赞已经提交，所以查得到。
      moves: aaaabaabbb
      stops:
        - at: postgres exec B SELECT
          say:
            - B comes at the same moment, but A keeps the lock until its `COMMIT`, so B finds the like. A lock can still be lost, so add a second defence, a **unique index** on post and person.
            - B 还是在这个时候到，但 A 在 `COMMIT` 之后才释放锁，所以 B 查得到记录。不过锁仍可能丢失，还要给（帖子，用户）建**唯一索引**兜底。
          claims: owner at {now} = B; A.sends[COMMIT].at < {B.sends[SELECT].at}; holds
    - variant: read-committed
      label: [read committed, 读已提交]
      change: ["use read committed, so the holder sees fresh data", 改成读已提交，让持有者查到最新数据]
      idea:
        - Read committed shows all that has been committed. Was the first like committed when the second client looked?
        - 读已提交能看到所有已提交的数据。第二个客户端查询时，第一条赞提交了吗？
      verdict:
        - The second client's view was not out of date. When it looked, the first had not committed its like at all.
        - 问题不在快照：第二个客户端查询时，第一个的事务根本还没提交。
      stops:
        - at: broken
          say:
            - B reads the newest committed data, and A's like is not among them yet. So B inserts another.
            - B 读到的是最新的已提交数据，可 A 的赞还不在其中，于是 B 又插入了一条。
          claims: B.sends[SELECT].at < {A.sends[COMMIT].at}; breaks

  requests:
    - {of: BEGIN, say: BEGIN}
    - {of: COMMIT, say: COMMIT}
    - {of: ROLLBACK, say: ROLLBACK}
    - of: 'INSERT INTO locks .*'
      say: [take the lock, 加锁]
      replies: {no row: [refused, 失败]}
      reply: {of: 'token \d+', say: OK}
    - {of: 'UPDATE locks .*', say: [unlock, 释放锁], replies: {1 row: OK}}
    - {of: 'SELECT .*', say: [SELECT Ann's like, SELECT Ann 的赞], replies: {times 0: [none, 没有], times 1: [found, 已有]}}
    - of: 'INSERT INTO likes .*'
      say: [INSERT Ann's like, INSERT Ann 的赞]
      ahead: ["INSERT, if it found none", 没查到就 INSERT]
      replies: {1 row: OK}
  keys:
    - {of: 'postgres: lock:like:1:ann = ([AB]) .*', say: lock = $1}
    - {of: 'postgres: likes#\d+ = .*', say: [a like by Ann, Ann 的一条赞]}
  outcomes:
    - {of: 'lock-and-like: already'}
