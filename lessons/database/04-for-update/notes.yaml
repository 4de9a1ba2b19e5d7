first:
  - - '**Say:** "`SELECT … FOR UPDATE` is the lock that we already have, with no new server and no TTL to choose. But in production, proxies restart and machines vanish while a transaction is open."'
    - '**这样讲**：“`SELECT … FOR UPDATE` 是现成的锁，不用加组件，也不用定过期时间。可在线上，事务还没结束，代理就可能重启，机器也可能失联。”'
attack:
  - - '**Ask:** "A has the lock, and B waits. How can B get in before A writes?" Break A''s connection. Then B works and writes, and A writes last.'
    - '**提问**：“A 持有锁，B 在等。怎样让 B 赶在 A 写入之前进来？”断开 A 的连接，让 B 执行并写入，最后 A 再写。'
  - - '**Usual wrong answer:** "Without its connection, A cannot write." Play it: the pool gives A another one.'
    - '**常见错答**：“连接断了，A 就写不了。”照着走一遍：连接池会再给它一个。'
result:
  - - '**Point at** the break, B''s write, and A''s write, from left to right.'
    - '**指出**：从左到右三个时刻：连接断开、B 写入、A 写入。'
  - - '**Ask:** "Nothing expired. What ended A''s lock?" The server rolled back the transaction of a connection that had closed.'
    - '**提问**：“什么都没过期，A 的锁怎么没了？”连接一关闭，数据库就回滚了它的事务。'
vote:
  - - '**Point at** the break, and ask whether the lock ended too early or too late.'
    - '**指出**：连接断开的位置。问大家：锁是释放得太早，还是太晚？'
  - - '**Usual wrong answer:** "a, because it gets rid of A''s transaction." The server had already rolled that back.'
    - '**常见错答**：“选 a，把 A 的事务清理掉。”数据库早就把它回滚了。'
a:
  - - '**Say:** "It is tempting because it is good advice for any row lock. Do set it. But A''s write did not use that transaction, so ending it cannot stop the write."'
    - '**这样讲**：“用行锁本来就该设这个超时，所以很容易选它。但 A 的写入不走那个事务，结束事务也拦不住。”'
c:
  - - '**Ask:** "Would a ping right before the write close the gap?" No. The connection can break right after that ping too.'
    - '**提问**：“写入前再发一次心跳，能堵住吗？”不能，连接也可能恰好在这次心跳之后断开。'
fix:
  - - '**Point at** `db.ExecContext`, which became `tx.ExecContext`.'
    - '**指出**：`db.ExecContext` 改成了 `tx.ExecContext`。'
  - - '**Ask:** "Why does this need no check?" A `sql.Tx` stays on one connection. If that breaks, the write fails along with the lock.'
    - '**提问**：“为什么不用检查锁还在不在？”`sql.Tx` 固定使用一个连接。连接一断，锁没了，写入也会失败。'
last:
  - - '**Say:** "A row lock protects only what you write in its own transaction."'
    - '**这样讲**：“行锁只保护同一个事务里的写入。”'
  - - '**If asked** "Can I call another service while I hold it?" Yes, but the lock can end during that call. The holder and each waiter also occupy a connection, so keep the work short.'
    - '**有人问**：“持有行锁时能调用别的服务吗？”能，但调用期间锁可能已经丢了。而且持有者和每个等待者都占一个连接，业务要尽量短。'
  - - '**If asked** "What about advisory locks?" Prefer `pg_advisory_xact_lock`, which ends with the transaction, at READ COMMITTED. pgx''s pool does not reset a session, so a forgotten `pg_advisory_lock` stays held.'
    - '**有人问**：“用 advisory lock 呢？”优先用 `pg_advisory_xact_lock`，它随事务释放，隔离级别用 READ COMMITTED。pgx 的连接池不会重置会话，`pg_advisory_lock` 忘了释放就会一直占着。'
  - - '**If asked** "Does a crash always free the row at once?" Not while a statement runs: the server usually notices only when it sends the results. PostgreSQL''s `client_connection_check_interval` shortens that.'
    - '**有人问**：“进程崩溃，行锁一定立即释放吗？”有语句正在执行时不会：数据库通常要到返回结果时才发现。PostgreSQL 的 `client_connection_check_interval` 可以缩短这段时间。'
  - - '**If asked** "Does it block readers?" Only locking reads. A plain `SELECT` does not wait.'
    - '**有人问**：“行锁会阻塞读吗？”只阻塞加锁读，普通的 `SELECT` 不用等。'
mistake:
  - - '**Point at** `tx.execute`, then at `jdbc.update`.'
    - '**指出**：先看 `tx.execute`，再看 `jdbc.update`。'
  - - '**Ask:** "Would a rollback of `c` undo the `UPDATE`?" No. It has already committed on its own connection.'
    - '**提问**：“回滚 `c`，能撤销这条 `UPDATE` 吗？”不能，它已经在另一个连接上提交了。'
cure:
  - - '**Point at** the second `tx.execute`, which is the only change.'
    - '**指出**：第二个 `tx.execute`，只改了这一处。'
  - - '**Ask:** "What if the row in `locks` is missing?" The `SELECT` finds no row to lock, and reports no error.'
    - '**提问**：“`locks` 表里没有这条记录会怎样？”`SELECT` 锁不到这一行，也不会报错。'
