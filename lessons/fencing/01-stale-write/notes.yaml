first:
  - - '**Say:** "A job writes a price while it has the lock, and the next job writes a newer one. In the morning the shop shows the old price, and both jobs logged success."'
    - '**这样讲**：“一个任务加锁后写了价格，下一个任务又写了更新的价格。第二天早上，页面上却是旧价格，而两个任务的日志都显示成功。”'
attack:
  - - '**Ask:** "Where must A stand while the time passes?" Just before its `UPDATE`, where it is frozen. Then B locks and writes.'
    - '**提问**：“快进时，A 得停在哪一步？”停在 `UPDATE` 之前，这时它是卡住的。然后让 B 加锁并写入。'
  - - '**Usual wrong answer:** "At its work." Play it: the watchdog renews the lease, and nothing happens.'
    - '**常见错答**：“停在执行业务。”照着走一遍：看门狗一直在续期，什么也不会发生。'
result:
  - - '**Point at** A''s write, which lands after B''s, then at the two tokens.'
    - '**指出**：先看 A 的写入比 B 的晚到，再看两个 token。'
  - - '**Ask:** "Could the database have known that this write is old?" Yes. It had already stored 34, and the write carries 33.'
    - '**提问**：“数据库有办法知道这次写入是旧的吗？”有。库里已经存了 34，这次写入带的是 33。'
vote:
  - - '**Point at** A''s pause, and ask of each choice whether its check comes before or after it.'
    - '**指出**：A 的停顿。逐个问大家：这种改法的校验发生在停顿之前，还是之后？'
  - - '**Usual wrong answer:** "b, because it asks the database." The database only answers. A decides, and can pause before it writes.'
    - '**常见错答**：“选 b，它查了数据库。”数据库只是返回结果，做判断的是 A，判断完仍可能停顿。'
a:
  - - '**Say:** "Checking `ctx` is a good habit, and saves work that is already pointless. But it tells you about the past, and cannot call a write back."'
    - '**这样讲**：“检查 `ctx` 是好习惯，能少做无用功。但它只能说明刚才锁还在，发出去的写请求是收不回来的。”'
b:
  - - '**Ask:** "What did A''s `SELECT` find?" No higher token, because B had not written yet. The answer was true, and A used it too late.'
    - '**提问**：“A 的 `SELECT` 查到了什么？”没有更大的 token，因为 B 还没写。结果没错，只是 A 用得太晚了。'
fix:
  - - '**Point at** `AND token <= $2`.'
    - '**指出**：`AND token <= $2`。'
  - - '**Ask:** "How does A learn that it was refused?" `RowsAffected` is 0. The statement itself returns no error, so the code must check that count. On MySQL, connect with `clientFoundRows=true`, or a write that changes no value gives 0 too.'
    - '**提问**：“A 怎么知道写入被拒绝了？”`RowsAffected` 为 0。SQL 本身不报错，所以代码必须检查影响行数。MySQL 的连接要设置 `clientFoundRows=true`，否则值没变的写入也返回 0。'
last:
  - - '**Say:** "The lock decides who may start, and only the data can decide whose write still counts."'
    - '**这样讲**：“锁只能决定谁可以开始，谁的写入还算数，要由存储层决定。”'
  - - '**If asked** "Do the Go libraries give me a token?" redsync does not, and neither does bsm/redislock 0.10, whose `Token()` is the owner''s random id. Its main branch adds `FenceToken()`.'
    - '**有人问**：“Go 的现成库提供 fencing token 吗？”redsync 不提供，bsm/redislock 0.10 也不提供，它的 `Token()` 只是随机的唯一标识。它的 main 分支新增了 `FenceToken()`。'
  - - '**If asked** "Should a refused write be sent again?" No, its token stays too old. Lock again, and read again.'
    - '**有人问**：“写入被拒绝后可以重试吗？”不行，token 还是旧的。应该重新加锁，重新读取。'
  - - '**If asked** "What if I read before I write?" Store your token in the row first. Otherwise an older holder can still write after your read.'
    - '**有人问**：“先读后写的场景呢？”先把自己的 token 写进这条记录，再读。否则读完之后，旧持有者仍能写入成功。'
mistake:
  - - '**Point at** the parameter `token`, which nothing uses.'
    - '**指出**：参数 `token` 根本没用上。'
  - - '**Ask:** "Where would you compare it?" In the `WHERE` clause. An `if` before the `UPDATE` would leave room for a pause.'
    - '**提问**：“应该在哪里校验？”在 `WHERE` 子句里。如果在 `UPDATE` 前面加 `if`，中间仍可能停顿。'
cure:
  - - '**Point at** `token <= ?`, and at the check for zero rows.'
    - '**指出**：`token <= ?`，以及影响行数是否为 0 的判断。'
  - - '**Ask:** "What should the caller do with this exception?" Lock again, and read again. The same token would fail again.'
    - '**提问**：“调用方收到这个异常该怎么办？”重新加锁，重新读取。拿原来的 token 重试还是会失败。'
