first:
  - - '**Say:** "Two of our controllers change a setting in etcd, each under an etcd lock. Both are told OK, and yet one change is gone."'
    - '**这样讲**：“两个 controller 修改 etcd 里的同一项配置，都加了 etcd 的锁。两边都返回成功，却有一次修改不见了。”'
attack:
  - - '**Ask:** "How far must B get before A writes?" Only as far as its read. B then computes from a price that A is about to change.'
    - '**提问**：“A 写入之前，B 要走到哪一步？”读完价格就够了。这样 B 用来计算的，就是 A 马上要改掉的价格。'
  - - '**Usual wrong answer:** "Let the time pass while A works." A renews its lease there. It must be frozen, after its read.'
    - '**常见错答**：“趁 A 执行业务时快进。”这时 A 还在续期。得让它读完价格之后卡住。'
result:
  - - '**Point at** B''s read of 100, then at the price: A''s 80 lands between B''s read and B''s write.'
    - '**指出**：先看 B 读到 100，再看价格那一行：A 的 80 正好落在 B 的读和写之间。'
  - - '**Ask:** "B had the lock all along. What should it have done differently?" Nothing. The write to stop is A''s.'
    - '**提问**：“B 全程持有锁，它哪里做错了？”B 没有错，该拦住的是 A 的写入。'
vote:
  - - '**Point at** A''s write, and ask what each choice knows about B at that moment.'
    - '**指出**：A 的写入。问大家：在这一刻，每种改法能不能知道锁已经归 B 了？'
  - - '**Usual wrong answer:** "a, because tokens stop late writes." Only after the newer holder has written, and B has only read.'
    - '**常见错答**：“选 a，token 就是防迟到写入的。”那要等新持有者写过之后，而 B 只是读过。'
a:
  - - '**Say:** "This is textbook fencing, so it feels safe. But a read leaves no trace in the row. When A''s write arrives, the row has seen no higher token."'
    - '**这样讲**：“这是标准的 fencing 写法，让人觉得很放心。可读操作不会在记录里留下痕迹，A 写入时，库里还没有更大的 token。”'
c:
  - - '**Say:** "By default, etcd''s `Get` gives no stale answer, so this feels safer than it did on Redis. But the answer grows stale in our hands."'
    - '**这样讲**：“etcd 的 `Get` 默认不会返回过时的结果，所以这样写似乎比在 Redis 上可靠。可结果拿到手之后，照样会过时。”'
fix:
  - - '**Point at** `If(ours)`, then at `txn.Succeeded`.'
    - '**指出**：先看 `If(ours)`，再看 `txn.Succeeded`。'
  - - '**Ask:** "The lock is lost. What is `err` after `Commit`?" It is nil. A failed comparison is no error, so the code must check `Succeeded`.'
    - '**提问**：“锁丢了，`Commit` 返回的 `err` 是什么？”是 nil。条件不成立不算错误，所以必须检查 `Succeeded`。'
last:
  - - '**Say:** "Even etcd does not tie a write to its lock, unless you put the lock into the write''s condition."'
    - '**这样讲**：“就算锁和数据都在 etcd 里，也要把锁写进写入条件，两者才有关联。”'
  - - '**If asked** "How do I do that with `concurrency.Mutex`?" Pass its `IsOwner()` to the `If` of every `Txn` that writes.'
    - '**有人问**：“用 `concurrency.Mutex` 该怎么写？”每次写入都用 `Txn`，把它的 `IsOwner()` 传给 `If`。'
  - - '**If asked** "Is it not enough to watch the session''s `Done()`?" Stop the work when it closes. But a paused process sees that too late.'
    - '**有人问**：“监听会话的 `Done()` 还不够吗？”它关闭时应该中止业务，但停顿中的进程来不及反应。'
  - - '**If asked** "And if the data is in MySQL?" Use the create revision as a fencing token, and store it in the row before you read. Connect with `clientFoundRows=true`, so that 0 rows means a stale write and not an unchanged value.'
    - '**有人问**：“数据在 MySQL 里呢？”把 create revision 当作 fencing token，先写进记录，再读数据。连接要设置 `clientFoundRows=true`，这样影响 0 行才表示 token 过时，而不是值没变。'
mistake:
  - - '**Point at** the result of `lock`, which is thrown away.'
    - '**指出**：`lock` 的返回值被丢掉了。'
  - - '**Ask:** "Which argument of `put` mentions the lock?" None, so etcd has nothing to check.'
    - '**提问**：“`put` 的哪个参数和锁有关？”一个也没有，etcd 也就无从校验。'
cure:
  - - '**Point at** `key`, which goes from `lock` into `If`.'
    - '**指出**：`key` 从 `lock` 返回，又传给了 `If`。'
  - - '**Ask:** "What if the pause comes just before `commit`?" No harm: etcd compares when the request arrives.'
    - '**提问**：“恰好在 `commit` 之前停顿呢？”没关系，etcd 是收到请求时才校验的。'
