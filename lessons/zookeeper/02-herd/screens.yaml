route: [run crash, run meet, attack, patches, code queue, fix, run failover]

scenario: |
  store zookeeper
  lock lock:order:1
  check mutual-exclusion no-herd
  param kind=zookeeper/plain/herd waiters={dial} ttl=30s
  until 3s
  variant meet
  variant move
  variant one-node kind=zookeeper/one-node
  variant whole-queue kind=zookeeper/plain/watch-queue
  variant rematch kind=zookeeper/plain
  client H: acquire; work 1s; release
  client W[$waiters] every 1ms: at 100ms acquire; work 100ms; release
dial:
  label: ["waiters:", 等待者数量：]
  values: 1 4 8
axis: [100ms 3, 120ms 6, 1s 15, 1012ms 19, 1100ms 56, 1800ms 98, 3s 100]
rows: [entry]
rule: no-herd
count: wakeups from 1s to end
counted: [wake-ups, 次唤醒]
guesses: [8, 12, 16, 20, 24, 28, 32, 36, 40, 44, 48, 52, 56, 60, 64]
goal: ["{dial} waiters always watch the holder. How many wake-ups until all are served?", "{dial} 个等待者始终监听持有者。都拿到锁，一共要唤醒多少次？"]
question: ["How many wake-ups does it take to serve all waiters?", 所有等待者都拿到锁，一共要唤醒多少次？]
ask: ["Each release wakes every waiter. Which change wakes only one?", 每次释放锁都会唤醒所有等待者，怎么改才能只唤醒一个？]

sheets:
  queue:
    title: ["Whose turn is it, and which node to watch?", 判断是否轮到自己，以及该监听哪个节点]
    blocks:
      - run: rematch
        of: impl/plain/internal/zookeeper1/lock.go
        caption: ["predecessor, after listing the nodes", predecessor 函数：查到节点列表之后]
        mark: [place-1]
        text: |
          slices.Sort(queue) // all numbers have ten digits, so they sort as text
          place := slices.Index(queue, path.Base(node))
          switch place {
          case -1:
            return "", ErrLost // our node is gone
          case 0:
            return "", nil
          }
          return l.Key + "/" + queue[place-1], nil
    say:
      - An empty result means that we have the lock. Otherwise we watch that node, and call this again when it goes. It also goes if its client crashes. A node that ends with its session is called **ephemeral**.
      - 返回空串表示拿到锁，否则监听返回的节点，等它删除后再判断一次。客户端崩溃了节点也会删除：这种随会话结束而消失的节点叫**临时节点**。

results:
  - if: breaks
    say:
      - "H's release wakes all {dial}, the next one wakes all the rest, and so on: {wakeups from 1s to end} wake-ups for {dial} turns. There is still only one holder, but the load grows with the square of the queue."
      - "H 释放锁唤醒了全部 {dial} 个，下一次释放又唤醒剩下的，依此类推：{dial} 次交接共唤醒 {wakeups from 1s to end} 次。互斥没问题，但负载按排队人数的平方增长。"
    claims: wakeups from 1s to 1100ms = {dial}; violation[mutual-exclusion].at = none
  - say:
      - H's release wakes only W1, which gets the lock. Nothing is wasted.
      - H 释放锁只唤醒了 W1，W1 随即拿到锁，没有无效唤醒。
    claims: wakeups from 1s to 1100ms = 1; owner at 1050ms = W1

rounds:
  crash:
    label: [the holder crashes, 持有者崩溃]
    scenario: |
      store zookeeper
      lock lock:order:1
      check mutual-exclusion no-herd
      param kind=zookeeper/plain ttl=6s
      until 12s
      variant crash
      client A: acquire; work 20s; release
      client B: at 10s try; work 1s; release
      fault crash A at 1s
    headline: holders
    shown: "1"
    axis: [6ms 22, 1s 34, 10s 72, 10010ms 92, 12s 100]
    stops:
      - at: A return acquire
        say:
          - "**ZooKeeper** calls its keys **nodes**. A has created one, and so it has the lock. This node has no TTL. What happens if A crashes?"
          - "**ZooKeeper** 把 key 叫作**节点**。A 创建了一个节点，就拿到了锁。这个节点没有过期时间，A 崩溃了怎么办？"
        claims: owner at {now} = A
      - at: B return try
        say:
          - A's node belongs to its **session**, a lease that its client renews with pings. After the crash, the session ran out, the node vanished with it, and B got the lock.
          - A 的节点属于它的**会话**。会话有过期时间，靠客户端的心跳续期。A 一崩溃，心跳就停了；会话过期，节点随之消失，B 拿到了锁。
        claims: owner at 5s = A; owner at 9s = none; B.try = ok
  meet:
    label: [one waiter, 一个等待者]
    shown: "1"
    axis: [5ms 14, 100ms 22, 110ms 40, 1s 55, 1012ms 75, 1120ms 95, 3s 100]
    stops:
      - at: zookeeper exec W1 watch
        say:
          - "Now for the waiters. Numbered nodes form a queue, and H is first. W1 does not poll. It sets a **watch** on H's node, and sleeps until that is gone."
          - 再看等待者。节点按序号排队，排第一的 H 持有锁。W1 不用轮询，只要**监听**（watch）H 的节点，然后阻塞，等删除通知。
        claims: owner at {now} = H; requests of W1 from {now} to 1s = 0
  move:
    code: zookeeper exec W2 watch
    label: [watch the holder, 监听持有者]
    shown: "8"
    stops:
      - at: W1 return acquire
        say:
          - All {dial} watched H's node, but only W1 gets the lock. The rest woke for nothing, and will watch W1 next. This is a **thundering herd**. With 100 waiters, it would take 5,050 wake-ups.
          - "{dial} 个等待者都监听 H 的节点，却只有 W1 拿到锁。其余都是无效唤醒，接着又去监听 W1。这就是**羊群效应**。如果有 100 个等待者，总共要唤醒 5050 次。"
        claims: wakeups from 1s to {now} = {dial}; owner at {now} = W1; wakeups from 1100ms to end > 0
  one-node:
    label: ["one node, no queue", 只用一个节点，不排队]
    shown: "8"
    results:
      - if: breaks
        say:
          - "{dial} waiters wake, and race to create the same node. Only one can win."
          - "{dial} 个等待者全被唤醒，抢着创建同一个节点，只有一个能成功。"
        claims: wakeups from 1s to 1100ms = {dial}
  whole-queue:
    label: [watch the queue, 监听整个队列]
    shown: "8"
    results:
      - if: breaks
        say:
          - H's release changes the list, so all {dial} waiters wake.
          - H 释放锁，列表变了，{dial} 个等待者全被唤醒。
        claims: wakeups from 1s to 1100ms = {dial}
  rematch:
    label: [watch the one ahead, 监听前一个]
    shown: "8"
    stops:
      - at: W1 return acquire
        say:
          - The {dial} waiters now form a chain, and only W1 watched H's node. Each release wakes one waiter, so {wakeups from 1s to end} wake-ups serve them all.
          - "{dial} 个等待者各自监听前一个节点，监听 H 的只有 W1。每次释放只唤醒一个，总共 {wakeups from 1s to end} 次。"
        claims: owner at {now} = W1; wakeups from 1s to 1100ms = 1; wakeups from 1s to end = {dial}
  failover:
    label: [the leader dies, Leader 宕机]
    scenario: |
      store zookeeper
      lock lock:price
      check mutual-exclusion no-herd
      param kind=zookeeper/plain servers=3 quorum-lag=100ms ttl=30s
      until 5s
      variant failover
      client A: try; work 4s; release
      client B: at 3s try; work 1s; release
      fault kill zk1 at 266ms
    headline: votes
    shown: "1"
    axis: [206ms 45, 266ms 55, 3s 70, 3500ms 90, 5s 100]
    stops:
      - at: B return try
        say:
          - "Last, a failover. ZooKeeper's **leader** says OK only once a **majority** of the servers has the node; without one, nobody can lock. So A's node outlives the leader, and B is refused. A's token survives too: it is the number of that write (zxid). (We skip the election.)"
          - 最后看主从切换。ZooKeeper 的 **Leader** 要等**过半**的服务器写入节点才返回 OK，否则谁也加不了锁。所以 Leader 宕机后 A 的节点还在，B 加锁失败。A 的 token 也不会丢：它就是这次写入的事务 ID（zxid）。（省略了重新选主。）
        claims: A.try.at = 206ms; B.try = not-acquired; owner at {now} = A; A.release = ok

patches:
  - label: ["watch one fixed node, which only one can create", 都监听一个固定节点，谁创建成功谁持锁]
    rounds: [one-node]
    verdict:
      - That is simpler, like the key in Redis. But all waiters still watch the same node, and nothing keeps them in order.
      - 这和 Redis 抢 key 一样，实现更简单。但大家监听的还是同一个节点，而且成了非公平锁。
  - label: ["watch the node that has the next lower number", 监听序号排在自己前一位的那个节点]
    rounds: [rematch]
    code:
      - {from: impl/plain/internal/herd/lock.go, to: impl/plain/internal/zookeeper1/lock.go, in: [predecessor]}
    verdict:
      - A waiter's turn cannot come before the one ahead of it has left. So that node, its **predecessor**, is the only one worth watching.
      - 只要**前一个节点**还在，就轮不到自己，所以监听它就够了。
  - label: ["watch the list of nodes, to see whose turn it is", 监听节点列表，看它就知道轮到了谁]
    rounds: [whole-queue]
    code:
      - {from: impl/plain/internal/herd/lock.go, to: impl/plain/internal/watch-queue/lock.go, in: [awaitTurn]}
    verdict:
      - Any change to the list fires its watch. Each release still wakes all waiters, and now each newcomer does too.
      - 列表一有变化，监听就会触发。每次释放锁还是唤醒所有等待者，连新来一个排队的也会把大家唤醒。
