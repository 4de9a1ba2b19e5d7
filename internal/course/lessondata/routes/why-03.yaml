route: [run meet, code order, attack, mend, fix]

scenario: |
  store postgres
  lock lock:like:1:ann
  check mutual-exclusion no-duplicates
  param ttl=9s pause=30ms isolation=repeatable-read order=inside
  until 80ms
  variant meet
  variant move
  variant wrapper order=declarative
  variant read-committed isolation=read-committed
  variant rematch order=outside
  client A: lock-and-like
  client B: at 16ms lock-and-like
  fault pause A {dial} for $pause when variant=move,wrapper,read-committed,rematch
dial:
  label: [A pauses, A 暂停于]
  code:
    of: impl/likes/antipattern/antipattern.go
    text: |
      return s.InTx(ctx, func(ctx context.Context, tx *rowlock.Tx) error {
        return lock.Do(ctx, locker, key, func(ctx context.Context) error {
          return s.LikeIn(ctx, tx, l)
        })
      })
  places:
    - {value: before BEGIN, above: InTx, label: [before BEGIN, BEGIN 之前]}
    - {value: before SELECT, above: LikeIn, label: [before its check, 查询之前]}
    - {value: before COMMIT, above: "})", label: [before COMMIT, COMMIT 之前]}
    - {value: after COMMIT, label: [after COMMIT, COMMIT 之后]}
axis: [5ms 13, 7ms 26, 10ms 34, 16ms 36, 21ms 50, 23ms 63, 28ms 78, 42ms 85, 80ms 100]
rule: no-duplicates
goal: ["Pause A for {$pause}, so that Ann's like counts twice.", "让 A 暂停 {$pause}，使 Ann 的赞被记两次。"]
question: ["Which pause makes Ann's like count twice?", 在哪里暂停，Ann 的赞会被记两次？]
ask: ["The lock never failed, and the like counts twice. What stops that?", 锁一直没出错，赞却记了两次。哪个改法能阻止它？]

sheets:
  order:
    title: [The code of A and B, A 和 B 运行的代码]
    blocks:
      - caption: ["At repeatable read, a transaction keeps seeing the data of its first query", 隔离级别是可重复读：事务看到的始终是第一次查询时的数据]
        of: impl/likes/antipattern/antipattern.go
        whole: [ReleaseInside]
    say:
      - "`InTx` sends `BEGIN`, runs its function, and sends `COMMIT`. `lock.Do` locks, runs its function, and unlocks. `LikeIn` looks for the like, and inserts it if it is missing."
      - "`InTx` 先 `BEGIN`，运行传入的函数，再 `COMMIT`。`lock.Do` 先加锁，运行传入的函数，再解锁。`LikeIn` 查有没有赞，没有就插入。"

results:
  - if: breaks
    say:
      - A had unlocked, but not committed. B got the lock, could not see A's like, and inserted another.
      - A 已经解锁，却还没提交。B 拿到了锁，看不到 A 写入的赞，于是又插入了一个。
    claims: B.lock-and-like = ok; A.lock-and-like = ok; B.lock-and-like.at < {A.lock-and-like.at}
  - if: A.lock-and-like = already
    say:
      - B simply goes first. A then finds B's like, and inserts nothing.
      - B 只是抢先做完了。A 随后看到 B 写入的赞，就不再插入。
    claims: B.lock-and-like = ok
  - if: owner at 20ms = A
    say:
      - A still has the lock, so B must wait. By B's turn A has committed, and B finds the like.
      - 锁还在 A 手里，B 只好等着。轮到 B 时 A 已经提交，B 看得到那个赞。
    claims: B.lock-and-like = already
  - say:
      - A's like is already committed, so B finds it and inserts nothing.
      - A 的赞已经提交，B 看得到，就不再插入。
    claims: B.lock-and-like = already

rounds:
  meet:
    label: [all goes well, 一切顺利]
    shown: at 0s
    axis: [12ms 48, 16ms 54, 28ms 98, 80ms 100]
    stops:
      - at: start
        say:
          - Ann clicks "like" twice. A and B handle one click each. Under a lock, each looks for her like in PostgreSQL, and inserts it if it is missing.
          - Ann 连点了两次赞，A 和 B 各处理一次。它们都在锁的保护下到 PostgreSQL 里查她的赞，没有就插入。
        claims: holds
      - at: postgres exec A COMMIT
        say:
          - A did that in a **transaction**, from `BEGIN` to `COMMIT`. Only now can others see its like. The lock is a row too, but another connection writes it, so all see it at once.
          - A 是在一个**事务**里做的，从 `BEGIN` 到 `COMMIT`。到现在别人才看得到这个赞。锁也是一行记录，但由另一个连接写入，别人立刻就看得到。
        claims: A.lock-and-like = ok
      - at: postgres exec B SELECT
        say:
          - B has the lock, finds A's like, and inserts nothing. It will end with `ROLLBACK`, since it has nothing to commit.
          - B 拿到锁，看到了 A 写入的赞，就不再插入。没有东西要提交，它会以 `ROLLBACK` 结束。
        claims: owner at {now} = B; B.lock-and-like = already
  move:
    label: [lock inside, 锁在事务里]
    shown: before COMMIT
    stops:
      - at: A fault
        say:
          - The inner function has returned, so A has unlocked. Your pause holds up the `COMMIT`.
          - 里层的函数已经返回，所以 A 解了锁。你的暂停拖住了 `COMMIT`。
        claims: owner at {now} = none
      - at: broken
        say:
          - B found no like, and inserted one. Now A resumes and commits. Ann has two likes, although the lock never had two holders.
          - B 没查到赞，就插入了一个。现在 A 恢复运行并提交。锁从没有过两个持有者，Ann 却有了两个赞。
        claims: breaks; violation[mutual-exclusion].at = none
  wrapper:
    label: [a wrapped method, 包装起来的方法]
    shown: before COMMIT
  read-committed:
    label: [read committed, 读已提交]
    shown: before COMMIT
  rematch:
    label: [lock outside, 锁在事务外]
    shown: before COMMIT
    axis: [10ms 32, 38ms 52, 42ms 64, 56ms 67, 68ms 98, 80ms 100]
    stops:
      - at: postgres exec B SELECT
        say:
          - A paused at the same place, but kept the lock until its `COMMIT`, so B finds the like. A lock can still be lost, so add a second defence, a **unique index** on post and person.
          - A 在同一个位置暂停，但直到 `COMMIT` 才放锁，所以 B 看得到那个赞。锁还是可能丢，所以要加第二道防线：在帖子和用户上建**唯一索引**。
        claims: owner at {now} = B; B.lock-and-like = already

patches:
  - label: ["lock in a method, and wrap that in a transaction", 在方法里加锁，再把方法包进事务]
    rounds: [wrapper]
    code:
      - {from: impl/likes/antipattern/antipattern.go, to: impl/likes/antipattern/antipattern.go, in: [ReleaseInside Declarative]}
    verdict:
      - Nothing changes. The wrapper imitates `@Transactional` of Java's Spring. It commits after the method has returned, and so after the unlock.
      - 毫无变化。`@Transactional`（这里用 Go 模仿）包在方法外面，要等方法返回才提交，那时已经解锁了。
  - label: ["swap the lock and the transaction", 把锁和事务里外对调]
    rounds: [rematch]
    code:
      - {from: impl/likes/antipattern/antipattern.go, to: impl/likes/locked.go, in: [ReleaseInside LikeLocked]}
    verdict:
      - The order is lock, `BEGIN`, `COMMIT`, unlock. A wrapper such as `@Transactional` in Java's Spring commits after its method has returned, so lock in that method's caller.
      - 顺序是：加锁、`BEGIN`、`COMMIT`、解锁。Spring 的 `@Transactional` 这类包装要等方法返回才提交，所以要在调用方加锁。
  - label: ["let each query see the latest committed data", 让每次查询都看到最新提交的数据]
    rounds: [read-committed]
    code:
      - setting: isolation
    verdict:
      - Nothing changes. B's view was not out of date. When B looked, A had not committed its like at all.
      - 毫无变化。B 看到的数据并不旧：它查询时，A 的赞根本还没提交。
