first:
  - - '**Say:** "A user double-clicks, and two instances each get one request. Our handler has a lock and a transaction, it passed review, and the table still has two rows."'
    - '**这样讲**：“用户双击了一下，两个请求落到两个实例上。接口里有锁也有事务，评审也过了，表里却还是多了一条记录。”'
attack:
  - - '**Ask:** "Where would you leave A?" Before `COMMIT`. The lock is free by then, and nobody else can see the like yet.'
    - '**提问**：“让 A 停在哪一步？”`COMMIT` 之前。这时锁已经释放，别人却还查不到这条点赞。'
  - - '**Usual wrong answer:** "Before its check." A has the lock there, so B is refused.'
    - '**常见错答**：“查询之前。”这时 A 还持有锁，B 加不上锁。'
result:
  - - '**Point at** the gap between A''s unlock and its `COMMIT`. B looks for the like in there.'
    - '**指出**：A 释放锁和 `COMMIT` 之间的空隙，B 正是在这期间查询的。'
  - - '**Ask:** "Did two clients ever have the lock at once?" No. The two transactions overlap, but the two blue bars do not.'
    - '**提问**：“有没有哪一刻，两个客户端同时持有锁？”没有。两个事务有重叠，两根蓝色横条却没有。'
vote:
  - - '**Point at** A''s unlock and its `COMMIT`, and ask of each choice which comes last.'
    - '**指出**：A 释放锁和 `COMMIT` 这两步。逐个问大家：改完之后，哪一步在最后？'
  - - '**Usual wrong answer:** "c, because B then sees the newest data." Only the newest committed data.'
    - '**常见错答**：“选 c，这样 B 就能查到最新数据。”只能查到已提交的最新数据。'
a:
  - - '**Say:** "Lock, then `defer` the unlock: it is the idiom that we look for in a review. But `defer` belongs to a function, and this one does not contain the commit."'
    - '**这样讲**：“加锁后紧跟 `defer` 释放，正是评审时最想看到的写法。可 `defer` 只跟着所在的函数走，提交并不在这个函数里。”'
c:
  - - '**Say:** "Read committed cures another bug, in which B reads from a snapshot that is too old. Here only a dirty read could have shown A''s like."'
    - '**这样讲**：“读已提交解决的是另一个问题：B 读到了过旧的快照。而在这里，除非允许脏读，否则查不到 A 的点赞。”'
fix:
  - - '**Point at** `Acquire`, which now stands above `BeginTx`.'
    - '**指出**：`Acquire` 挪到了 `BeginTx` 前面。'
  - - '**Ask:** "After an error, which `defer` runs first?" The rollback, since deferred calls run in reverse order. So the lock outlasts the transaction then too.'
    - '**提问**：“出错时哪个 `defer` 先执行？”回滚，因为 `defer` 是后进先出。所以出错时也是事务先结束，再释放锁。'
last:
  - - '**Say:** "The lock must cover everything from the first read to the commit."'
    - '**这样讲**：“从第一次读取到事务提交，全程都要在锁里。”'
  - - '**If asked** "Why not just a unique index?" Use one wherever the rule is "at most one such row". A lock is for rules that no index can state, such as a limit on a sum.'
    - '**有人问**：“只用唯一索引不行吗？”只要规则是“记录不能重复”就该用。锁用于索引表达不了的规则，比如总额上限。'
  - - '**If asked** "What about a `withTx` helper, or pgx''s `BeginFunc`?" They commit after your callback has returned. An unlock that is deferred inside the callback comes too early, so lock around the call.'
    - '**有人问**：“用 `withTx` 这类封装，或者 pgx 的 `BeginFunc` 呢？”它们都是回调返回后才提交。在回调里 `defer` 释放锁就太早了，锁要加在整个调用外面。'
mistake:
  - - '**Point at** `@Transactional`, then at the last brace.'
    - '**指出**：先看 `@Transactional`，再看最后一个花括号。'
  - - '**Ask:** "Who has seen a lock inside such a method?"'
    - '**提问**：“有谁见过这样在事务方法里加锁的？”'
cure:
  - - '**Point at** the transaction inside the lock. The order is lock, begin, commit, unlock.'
    - '**指出**：锁加在事务外面，顺序是加锁、开事务、提交、释放锁。'
  - - '**Usual wrong answer:** "Move the insert into a `@Transactional` method of the same class." A call on `this` bypasses the proxy.'
    - '**常见错答**：“把插入挪到同一个类的 `@Transactional` 方法里。”通过 `this` 调用不经过代理。'
