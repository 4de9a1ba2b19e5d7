# The fields are those of Incident in incidents.go. A text is [English, Chinese].
incidents:
  - id: incidents/unlock-before-commit
    title: [Unlock before commit, 事务提交前释放锁]
    report:
      - An order was billed twice, although the code checks for an invoice under a lock.
      - 代码是加锁之后才查发票的，同一个订单却开了两张。
    bug: ["First `release`, then `COMMIT`.", "先 `release`，再 `COMMIT`。"]
    fix: ["First `COMMIT`, then `release`.", "先 `COMMIT`，再 `release`。"]
    remember:
      - Commit before you unlock. A wrapper such as Spring's `@Transactional` commits after the method returns, so lock in the method's caller.
      - 先提交事务，再释放锁。Spring 的 `@Transactional` 要等方法返回才提交，所以要在调用方加锁。
    wording:
      - - Two requests bill order 7. The method unlocks, and its transaction commits later.
        - 两个请求都要给订单 7 开发票。方法里先释放了锁，事务随后才提交。
      - - Two requests bill order 7. Each takes the lock, and writes an invoice if it finds none.
        - 两个请求都要给订单 7 开发票：先加锁，查不到发票就插入一张。
      - - A1 has unlocked, but not committed. So A2 gets the lock, and cannot see A1's invoice.
        - A1 释放了锁，事务却还没提交。A2 拿到了锁，但查不到 A1 的发票。
      - - A1 has committed before it unlocked, so A2 sees the invoice.
        - A1 先提交再释放锁，所以 A2 查得到发票。
      - - Get order 7 billed twice.
        - 让订单 7 开出两张发票。
    keywords:
      - "@Transactional, lock released before the transaction commits, duplicate invoice, billed twice"
      - Spring service method, Redis lock, Redisson, synchronized, Django atomic block, unlock in finally, database commit
      - duplicate rows, duplicate orders, two records, check if exists then insert, uncommitted row
      - 解锁后才提交, 锁在事务里, 事务未提交锁已释放, 重复开票
      - 声明式事务, 锁失效, 重复下单, 重复插入, 重复数据, 重复记录, 两条数据, 先查后插, 一人一单
    also-asked:
      - "@Transactional unlock before commit"
      - The lock is released in finally before the transaction is committed
      - The unlock happens before the database commit
      - A Redis lock in a Spring @Transactional method still lets duplicate rows be inserted
      - The second request gets the lock, but does not see the row that the first one inserted
      - 事务还没提交就释放了锁
      - 事务方法里加了 Redis 锁，还是插入了重复数据
      - 第二个线程拿到锁后，查不到第一个线程插入的数据

  - id: incidents/check-before-lock
    title: [A check before the lock, 加锁之前做检查]
    report:
      - A payment's callback arrived twice, and the payment was credited twice. The handler has both a check and a lock.
      - 支付回调来了两次，就入账了两次。可代码里既有判重，也加了锁。
    bug: ["First `SELECT`, then `acquire`.", "先 `SELECT`，再 `acquire`。"]
    fix: ["First `acquire`, then `SELECT`.", "先 `acquire`，再 `SELECT`。"]
    remember:
      - What you read before the lock may be out of date when you get it. Check under the lock, even if you have checked before.
      - 加锁之前查到的结果，等拿到锁时可能已经变了。就算之前查过，拿到锁后也要再查一次。
    wording:
      - - A payment's callback arrives twice. The handler checks for a repeat, and only then locks.
        - 支付回调来了两次。代码先判重，然后才加锁。
      - - The callback for payment 7 arrives twice. Each handler credits the payment if it finds no credit.
        - 支付单 7 的回调来了两次。两边都是查不到入账记录就入账。
      - - A2 checks without the lock, while A1 is still at work. It finds no credit.
        - A1 还在执行业务，A2 没加锁就去查，没有查到入账记录。
      - - A1's credit is there by now, but A2 goes by its old answer.
        - 这时 A1 已经入账，A2 用的却还是之前查到的结果。
      - - A2 checks under the lock, and finds A1's credit.
        - A2 拿到锁之后才查，查到了 A1 的入账记录。
      - - Get payment 7 credited twice.
        - 让支付单 7 入账两次。
    keywords:
      - check outside the lock, double-checked locking, recheck, TOCTOU, duplicate webhook, payment callback
      - 锁外判断, 先查询再加锁, 双重检查, 重复回调, 重复入账
    also-asked:
      - The status is checked before acquiring the lock, and not again
      - A webhook is processed twice despite the lock
      - 加锁前判断状态，拿到锁后没有再检查

  - id: incidents/snapshot-before-lock
    title: [A snapshot taken before the lock, 加锁之前就建立了快照]
    report:
      - A balance went below zero on MySQL. The code checks it under a lock, and commits before it unlocks.
      - MySQL 里的余额被扣成了负数。代码是加锁后才查余额的，也是先提交再释放锁。
    bug: ["First `BEGIN`, `SELECT`, then `acquire`.", "先 `BEGIN` 和 `SELECT`，再 `acquire`。"]
    fix: ["First `acquire`, `BEGIN`, then `SELECT`.", "先 `acquire`，再 `BEGIN` 和 `SELECT`。"]
    remember:
      - Lock before the transaction begins. At repeatable read, its first plain `SELECT` takes the snapshot that all later ones read.
      - 先加锁，再开事务。在可重复读级别下，第一条普通 `SELECT` 就建立了快照，之后读到的都是这份快照。
    wording:
      - - Two requests pay out 80 from a balance of 100, at MySQL's default level, REPEATABLE READ.
        - 余额是 100，两个请求各要支出 80。隔离级别是 MySQL 默认的可重复读。
      - - Two requests pay out 80 from a balance of 100. Each checks the balance under the lock.
        - 余额是 100，两个请求各要支出 80。两边都是加锁后才查余额。
      - - A2 only looks up the account. But this first read fixes what its whole transaction sees.
        - A2 只是查了一下账户，但这第一次查询已经确定了整个事务的快照。
      - - A1 has committed, and A2 holds the lock. Yet A2 reads 100 from its old snapshot.
        - A1 已经提交，A2 也拿到了锁，却从旧快照里读到了 100。
      - - A2's transaction began under the lock, so it reads the new balance, 20.
        - A2 拿到锁才开启事务，所以读到了最新的余额 20。
      - - Pay out 80 twice from a balance of 100.
        - 余额只有 100，让它支出两笔 80。
    keywords:
      - REPEATABLE READ, MVCC, read view, stale read under the lock, negative balance
      - 可重复读, 快照读, 读到旧数据, 余额为负
    also-asked:
      - MySQL returns old data after I get the lock
      - 拿到锁之后还是读到旧值

  - id: incidents/unlock-in-aborted
    title: [An unlock inside an aborted transaction, 在已中止的事务里释放锁]
    report:
      - After one import failed, all later ones hang on PostgreSQL's advisory lock. The failed import did run its clean-up.
      - 一次导入失败之后，后面的导入全都卡在 PostgreSQL 的 advisory lock 上。可失败的那次明明执行了清理代码。
    bug: ["First unlock, then `ROLLBACK`.", "先释放锁，再 `ROLLBACK`。"]
    fix: ["First `ROLLBACK`, then unlock.", "先 `ROLLBACK`，再释放锁。"]
    remember:
      - Roll back before you unlock. Or use `pg_advisory_xact_lock`, which ends with its transaction.
      - 先回滚，再释放锁。也可以改用 `pg_advisory_xact_lock`，它会随事务结束自动释放。
    wording:
      - - An import hits a duplicate key. Its clean-up unlocks first, and rolls back afterwards.
        - 导入时遇到主键冲突。清理代码先释放锁，然后才回滚。
      - - Two imports share an advisory lock. A's import will fail, and its clean-up should free the lock.
        - 两次导入用的是同一把 advisory lock。A 的导入会失败，它的清理代码应当释放锁。
      - - The duplicate key aborts A's transaction. PostgreSQL refuses further statements until it ends.
        - 主键冲突使 A 的事务中止。事务结束之前，PostgreSQL 会拒绝后续语句。
      - - The unlock is refused too. ROLLBACK does not free a session's lock, so B will wait for ever.
        - 释放锁的语句也被拒绝了。ROLLBACK 不会释放会话级的锁，所以 B 会一直等下去。
      - - A has rolled back first, so its unlock works.
        - A 先回滚了事务，所以释放锁成功。
    keywords:
      - pg_advisory_unlock fails, 25P02, InFailedSqlTransaction, advisory lock leaks after an error
      - 咨询锁未释放, 事务报错后解锁失败
    also-asked:
      - current transaction is aborted, commands ignored until end of transaction block
      - 事务出错后 advisory lock 没有释放

  - id: incidents/count-while-locking
    server: postgres
    title: [A count in the statement that locks, 在加锁的语句里做统计]
    report:
      - The last seat was sold twice on PostgreSQL, although the query that counts the tickets has `FOR UPDATE`.
      - 在 PostgreSQL 上，最后一个座位卖出了两次。可统计票数的查询明明带了 `FOR UPDATE`。
    bug: [One statement locks and counts., 加锁和统计写在同一条语句里。]
    fix: ["One statement locks, and the next one counts.", 先用一条语句加锁，再用下一条统计。]
    remember:
      - Lock in one statement, and read in the next. At read committed, a statement that waits for a row still sees all other rows as they were when it began.
      - 先用一条语句加锁，再用下一条查询。在读已提交级别下，语句等到行锁之后，看到的其他行仍是它开始执行时的样子。
    wording:
      - - "Two buyers want the last seat. The subquery needs a real PostgreSQL: add --database URL."
        - 两个人抢最后一个座位。子查询需要真实的 PostgreSQL，请加上 --database URL。
      - - Two buyers want the last seat. Each locks the show's row, and counts the tickets.
        - 两个人抢最后一个座位：都是先锁住这场演出所在的行，再统计已售的票。
      - - A2 has waited for the row. But its count is from before the wait, and misses A1's ticket.
        - A2 等到了行锁，但统计用的是等待之前的快照，漏掉了 A1 的票。
      - - A2 counts in a new statement, after the wait, and finds no free seat.
        - A2 等到锁之后用新的语句统计，发现已经没有空位。
    keywords:
      - FOR UPDATE with a subquery or a join, stale count, overbooked
      - 子查询, 关联查询, 统计结果是旧的
    also-asked:
      - The subquery of SELECT FOR UPDATE returns stale data after waiting
      - FOR UPDATE 的子查询读到旧数据
