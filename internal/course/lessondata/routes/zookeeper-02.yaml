route: [run meet, code queue, attack, mend, fix]

scenario: |
  store zookeeper
  lock lock:order:1
  check mutual-exclusion no-herd
  param kind=zookeeper/plain/herd waiters={dial} ttl=30s
  until 3s
  variant meet
  variant move
  variant one-node kind=zookeeper/one-node
  variant rematch kind=zookeeper/plain
  client H: acquire; work 1s; release
  client W[$waiters] every 1ms: at 100ms acquire; work 100ms; release
dial:
  label: ["waiters:", 等待者人数：]
  values: 1 8 16
axis: [100ms 5, 120ms 9, 1s 32, 1012ms 38, 1100ms 80, 3s 100]
rows: [entry]
rule: no-herd
count: wakeups from 1s to 1100ms
counted: [woken, 被唤醒]
goal: [Make H's release wake more clients than can have the lock., 让 H 的一次释放吵醒不止一个客户端。]
question: ["How many waiters does H's release wake?", H 的释放会唤醒几个等待者？]
ask: ["Each release wakes every waiter. Which change wakes only one?", 每次释放都会吵醒所有等待者。哪个改法只唤醒一个？]

sheets:
  queue:
    title: ["Whose turn is it, and which node to watch?", 轮到谁了？该监听哪个节点？]
    blocks:
      - of: impl/plain/internal/herd/lock.go
        whole: [predecessor]
    say:
      - An empty result means that we have the lock. Otherwise we watch that node, and call this again when it goes. A failover does not lose the queue, because ZooKeeper answers only once most servers have a change.
      - 返回空串，就是拿到了锁；否则监听返回的节点，等它消失再调用一次。改动写到过半的服务器上，ZooKeeper 才答复，所以故障转移不会丢掉队列。

results:
  - if: breaks
    say:
      - "{dial} waiters wake, and send {requests from 1007ms to 1100ms} requests, although only one can have the lock. It stays safe, but that is wasted load."
      - "{dial} 个等待者全醒了，发出 {requests from 1007ms to 1100ms} 个请求，可锁只有一把。锁仍然安全，只是白白增加了负载。"
    claims: wakeups from 1s to 1100ms = {dial}
  - say:
      - H's release wakes only W1, which gets the lock. Nothing is wasted.
      - H 的释放只唤醒 W1，拿到锁的也正是它。一点也没浪费。
    claims: wakeups from 1s to 1100ms = 1; owner at 1050ms = W1

rounds:
  meet:
    label: [one waiter, 一个等待者]
    shown: "1"
    axis: [5ms 14, 100ms 22, 110ms 40, 1s 55, 1012ms 75, 1120ms 95, 3s 100]
    stops:
      - at: start
        say:
          - "**ZooKeeper** is a store on several servers, and calls its keys **nodes**. H will hold the lock, and W1 will wait for it."
          - "**ZooKeeper** 是由多台服务器组成的存储，它的键叫作**节点**。H 先持有锁，W1 来等。"
        claims: owner at 500ms = H
      - at: H return acquire
        say:
          - To lock, a client creates a node, which ZooKeeper numbers. The lowest number has the lock, here H's node 0.
          - 客户端要加锁就建一个节点，由 ZooKeeper 编号。序号最小的持有锁，这里是 H 的节点 0。
        claims: owner at {now} = H
      - at: zookeeper exec W1 CREATE
        say:
          - W1 queues with node 1. A node has no TTL. Instead, each client has one lease with ZooKeeper, its **session**, and renews it with regular pings.
          - W1 建了节点 1 来排队。节点没有 TTL；每个客户端和 ZooKeeper 之间另有一份靠心跳续期的租约，叫作**会话**。
        claims: owner at {now} = H; W1.acquire.at > {now}
      - at: zookeeper exec W1 watch
        say:
          - W1 does not ask again and again. It sets a **watch** on H's node, and sleeps until ZooKeeper reports that the node is gone.
          - W1 不用反复去问。它**监听**（watch）H 的节点，然后休眠，直到 ZooKeeper 通知它节点没了。
        claims: requests of W1 from {now} to 1s = 0
      - at: W1 return acquire
        say:
          - H deleted its node, and W1 woke (!) to find itself first. A crash of H would free the lock too, since its node is **ephemeral** and ends with the session.
          - H 删掉了自己的节点，W1 醒来（!），发现轮到自己了。就算 H 崩溃，锁也会空出来：它的节点是**临时节点**，会话结束就消失。
        claims: owner at {now} = W1; wakeups from 1s to {now} = 1
  move:
    label: [watch the holder, 监听持有者]
    shown: "8"
    stops:
      - at: W1 return acquire
        say:
          - All {dial} watched H's node, but only W1 gets the lock. The rest woke for nothing, and will watch W1 next. This rush at each release is called a **thundering herd**.
          - "{dial} 个等待者都在监听 H 的节点，却只有 W1 拿到锁。其余的白醒一场，接着又去监听 W1。每次释放都这样一拥而上，叫作**惊群**。"
        claims: wakeups from 1s to {now} = {dial}; owner at {now} = W1; wakeups from 1100ms to end > 0
  one-node:
    label: ["one node, no queue", 只用一个节点，不排队]
    shown: "8"
    results:
      - if: breaks
        say:
          - "{dial} waiters wake, and race to create the same node. Only one can win."
          - "{dial} 个等待者全醒了，抢着创建同一个节点，只有一个能成功。"
        claims: wakeups from 1s to 1100ms = {dial}
  rematch:
    label: [watch the one ahead, 监听前一个]
    shown: "8"
    stops:
      - at: W1 return acquire
        say:
          - Your {dial} waiters now form a chain, and only W1 watched H's node. It has the lock after one wake-up and one request.
          - 现在 {dial} 个等待者连成了一条链，只有 W1 监听 H 的节点。一次唤醒、一个请求，它就拿到了锁。
        claims: owner at {now} = W1; wakeups from 1s to 1100ms = 1; requests from 1007ms to 1100ms = 1

patches:
  - label: ["no queue: all try to create the same node", 不排队：大家抢着创建同一个节点]
    rounds: [one-node]
    code:
      - setting: kind
    verdict:
      - That is simpler, like the key in Redis. But all waiters still watch the same node, and nothing keeps them in order.
      - 这样更简单，就像 Redis 里的那个键。可所有等待者监听的还是同一个节点，先后顺序也没了保证。
  - label: ["watch the node just ahead of our own", 监听排在自己前面的那个节点]
    rounds: [rematch]
    code:
      - {from: impl/plain/internal/herd/lock.go, to: impl/plain/onzookeeper/lock.go, in: [predecessor]}
    verdict:
      - A waiter's turn cannot come before the one ahead of it has left. So that node, its **predecessor**, is the only one worth watching. ZooKeeper also numbers all its changes, which gives tokens that never repeat.
      - 排在前面的那个不走，就轮不到自己。所以只有这个节点，也就是**前驱**，才值得监听。ZooKeeper 还给每次改动编号，可以当作永不重复的令牌。
