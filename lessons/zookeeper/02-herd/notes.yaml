first:
  - - '**Say:** "In Redis, each key has its own TTL. In ZooKeeper, the client has one lease, and its lock nodes end with it."'
    - '**这样讲**：“Redis 是每个 key 各有过期时间。ZooKeeper 是每个客户端一个会话，它的锁节点随会话结束。”'
  - - '**Say** after that run: "At midnight, every one of our pods wants the same lock. Only one of them works at a time, and yet the lock''s servers are busier than they are all day."'
    - '**这样讲**（演示完之后）：“一到零点，所有 Pod 都来抢同一把锁。同一时刻明明只有一个在干活，锁服务却比全天任何时候都忙。”'
attack:
  - - '**Ask:** "With eight waiters, how many wake-ups until all have had the lock?" 8 + 7 + … + 1 = 36, since all watch the holder.'
    - '**提问**：“八个等待者都轮到一遍，一共要唤醒多少次？”8 + 7 + … + 1 = 36 次，因为大家监听的都是持有者。'
  - - '**Usual wrong answer:** "Eight." ZooKeeper knows nothing of turns. It wakes everybody who watches that node.'
    - '**常见错答**：“八次。”ZooKeeper 不知道该轮到谁，谁监听了这个节点就唤醒谁。'
result:
  - - '**Point at** the column of red marks: seven clients woke for nothing.'
    - '**指出**：这一列红色标记，七个客户端都是无效唤醒。'
  - - '**Ask:** "What does each of them do next?" It lists the queue, and sets a new watch. That is two more requests, just as the lock changes hands.'
    - '**提问**：“它们接下来要做什么？”查询队列，再重新监听。每个都多发两次请求，而且正赶上锁交接的时候。'
vote:
  - - '**Point at** the arrows, which all end at H. Ask where they would end with each choice.'
    - '**指出**：这些箭头全都指向 H。问大家：换成每种改法，箭头会指向哪里？'
  - - '**Usual wrong answer:** "a, because only one can create the node." Only one wins, but all wake up to try.'
    - '**常见错答**：“选 a，只有一个能创建成功。”成功的只有一个，被唤醒去抢的却是全部。'
a:
  - - '**Say:** "It is tempting because it needs no queue. But it works like `Broadcast` on a `sync.Cond`: all wake, one wins, and an unlucky waiter can lose every time."'
    - '**这样讲**：“不用排队，看着更省事。但这就像 `sync.Cond` 的 `Broadcast`：全部唤醒，只有一个抢到，运气差的可能一直抢不到。”'
c:
  - - '**Say:** "The list is what a waiter needs to know, so watching it seems natural. But a watch cannot say which change matters to whom."'
    - '**这样讲**：“等待者要看的就是列表，监听它似乎顺理成章。可监听分不清哪次变化和谁有关。”'
fix:
  - - '**Point at** `queue[0]`, which became `queue[place-1]`.'
    - '**指出**：`queue[0]` 改成了 `queue[place-1]`。'
  - - '**Ask:** "The node ahead of yours disappears. Do you have the lock?" Not always: that waiter may have given up or crashed. List the queue again.'
    - '**提问**：“前一个节点没了，就算拿到锁了吗？”不一定，那个等待者可能是放弃了或者崩溃了，要重新查询队列。'
last:
  - - '**Say:** "Let each waiter watch only the one ahead, and a release costs one wake-up however long the queue is."'
    - '**这样讲**：“每个等待者只监听前一个节点，队伍再长，释放一次也只唤醒一个。”'
  - - '**Say:** "ZooKeeper also survives the failover that Redis lost, because a majority stores each node. The price is a slower write."'
    - '**这样讲**：“让 Redis 丢锁的那种切换，ZooKeeper 不怕，因为每个节点都由过半的服务器保存。代价是写入更慢。”'
  - - '**If asked** "Does go-zookeeper''s `Lock` do this?" Yes. But it takes no context, and does not report a lost lock. After an error it can leave its node in the queue, so close the connection.'
    - '**有人问**：“go-zookeeper 的 `Lock` 是这样做的吗？”是的。但它不接收 context，丢锁也不通知。出错后节点可能残留在队列里，所以要关闭连接。'
  - - '**If asked** "Do waiters on Redis queue too?" Not with redsync or bsm/redislock. They poll, so whoever asks first after a release wins.'
    - '**有人问**：“Redis 锁的等待者也排队吗？”redsync 和 bsm/redislock 都不排队，靠轮询，释放后谁先来谁拿到。'
mistake:
  - - '**Point at** `first`, in the call of `exists`.'
    - '**指出**：传给 `exists` 的 `first`。'
  - - '**Ask:** "Would a test with two clients find this?" No. With one waiter, the holder is also the one ahead.'
    - '**提问**：“用两个客户端测试，能发现问题吗？”不能。只有一个等待者时，它的前一个节点正好就是持有者。'
cure:
  - - '**Point at** `acquire`, which replaces the whole loop.'
    - '**指出**：整个循环换成了一个 `acquire`。'
  - - '**Ask:** "Why does it stand before `try`?" After a timeout we have no lock, so there is nothing to release.'
    - '**提问**：“它为什么写在 `try` 外面？”超时说明没拿到锁，也就不该释放。'
