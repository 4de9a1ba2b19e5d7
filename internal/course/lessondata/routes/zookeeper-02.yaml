route: [run meet, code queue, attack, mend, fix]

scenario: |
  store zookeeper
  lock lock:order:1
  check mutual-exclusion no-herd
  param kind=zookeeper/plain/herd waiters={dial} ttl=30s
  until 2s
  variant meet
  variant move
  variant one-node kind=zookeeper/one-node
  variant rematch kind=zookeeper/plain
  client H: acquire; work 1s; release
  client W[$waiters] every 1ms: at 100ms acquire; work 100ms; release
dial:
  label: ["waiters:", 等待者人数：]
  values: 1 2 3 4 5 6 7 8
axis: [100ms 6, 115ms 10, 1s 42, 1012ms 55, 1100ms 68, 2s 100]
rule: no-herd
count: wakeups from 1s to 1100ms
counted: [woken, 被唤醒]
goal: [Make H's release wake more clients than can have the lock., 让 H 的一次释放吵醒不止一个客户端。]
question: ["How many waiters does H's release wake?", H 的释放会唤醒几个等待者？]
ask: ["Each release wakes every waiter. Which change wakes only one?", 每次释放都会吵醒所有等待者。哪个改法只唤醒一个？]

sheets:
  queue:
    title: [A lock on ZooKeeper, ZooKeeper 上的锁]
    blocks:
      - caption: ["Join the queue, with a numbered node that ends with our session", 排队：创建一个带序号、随会话消失的节点]
        of: impl/plain/internal/herd/lock.go
        text: node, err := conn.Create(l.Key+"/lock-", nil, flags, acl)
      - caption: ["List the queue. At position 0, we have the lock", 列出队列。排在第 0 位，就拿到了锁]
        of: impl/plain/internal/herd/lock.go
        text: |
          queue, _, err := ours.conn.Children(l.Key) …
          place := slices.Index(queue, path.Base(ours.node)) …
          case 0: return "", nil
      - caption: ["Otherwise this is the node to watch, the holder's. Sleep, and list again", 否则要监听的是它，即持有者的节点。休眠，醒来再列一次]
        of: impl/plain/internal/herd/lock.go
        text: return l.Key + "/" + queue[0], nil
    say:
      - ZooKeeper answers only once most of its servers have a change, so a failover does not lose this queue. It numbers its changes, which gives tokens that never repeat. Your attack needs only more waiters.
      - 改动写到过半的服务器上，ZooKeeper 才答复，所以故障转移不会丢掉这个队列。它还给每次改动编号，可以当作永不重复的令牌。这次攻击只需要多来几个等待者。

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
    axis: [5ms 14, 100ms 22, 110ms 40, 1s 55, 1012ms 75, 1120ms 95, 2s 100]
    stops:
      - at: start
        say:
          - "**ZooKeeper** is a store on several servers, and calls its keys **nodes**. Each client creates a numbered node, and the lowest has the lock. H is first."
          - "**ZooKeeper** 是由多台服务器组成的存储，它的键叫作**节点**。每个客户端建一个带序号的节点，序号最小的持有锁。H 先持有，W1 来等。"
        claims: owner at 500ms = H
      - at: H return acquire
        say:
          - H has one lease with ZooKeeper, its **session**, which it renews with regular pings, or heartbeats. H's node is **ephemeral**, so it ends with that session.
          - H 和 ZooKeeper 之间有一份靠心跳续期的租约，叫作**会话**。H 的节点是**临时节点**，会话结束它就消失。
        claims: owner at {now} = H
      - at: zookeeper exec W1 watch
        say:
          - W1 does not ask again and again. It sets a **watch** on H's node, and sleeps until ZooKeeper reports that the node is gone.
          - W1 不用反复去问。它**监听**（watch）H 的节点，然后休眠，直到 ZooKeeper 通知它节点没了。
        claims: requests of W1 from {now} to 1s = 0
      - at: W1 return acquire
        say:
          - H deleted its node. W1 woke (!), listed the queue, and found itself first.
          - H 删掉了自己的节点。W1 醒来（!），列出队列，发现自己排在最前面。
        claims: owner at {now} = W1; wakeups from 1s to {now} = 1
  move:
    label: [watch the holder, 监听持有者]
    shown: "6"
    stops:
      - at: zookeeper exec H DELETE
        say:
          - H releases. Your {dial} waiters all watch this one node, so ZooKeeper must tell them all.
          - H 释放了锁。{dial} 个等待者监听的都是这个节点，ZooKeeper 只好全部通知。
        claims: wakeups from {now} to 1100ms = {dial}
      - at: W1 return acquire
        say:
          - Only W1 gets the lock. The rest woke for nothing, and will watch W1 next. This rush at each release is called a **thundering herd**.
          - 只有 W1 拿到锁，其余的白醒一场，接着又去监听 W1。每次释放都这样一拥而上，叫作**惊群**。
        claims: owner at {now} = W1; wakeups from 1100ms to end > 0
  one-node:
    label: ["one node, no queue", 只用一个节点，不排队]
    shown: "3"
    results:
      - if: breaks
        say:
          - "{dial} waiters wake, and race to create the same node. Only one can win."
          - "{dial} 个等待者全醒了，抢着创建同一个节点，只有一个能成功。"
        claims: wakeups from 1s to 1100ms = {dial}
  rematch:
    label: [watch the one ahead, 监听前一个]
    shown: "6"
    stops:
      - at: zookeeper exec H DELETE
        say:
          - Your {dial} waiters now form a chain. Only W1 watches H's node.
          - 现在 {dial} 个等待者连成了一条链，只有 W1 在监听 H 的节点。
        claims: wakeups from {now} to 1100ms = 1
      - at: W1 return acquire
        say:
          - W1 has the lock, after one wake-up and one request. Nobody else has stirred.
          - 一次唤醒、一个请求，W1 就拿到了锁。其他人都没被惊动。
        claims: owner at {now} = W1; wakeups from 1s to 1100ms = 1; requests from 1007ms to 1100ms = 1

patches:
  - label: ["no queue: all try to create the same node", 不排队：大家抢着创建同一个节点]
    rounds: [one-node]
    code:
      - {sign: "-", of: H, text: "CREATE lock:order:1/lock- ephemeral sequential"}
      - {sign: "+", of: H, text: "CREATE lock:order:1/lock ephemeral"}
    verdict:
      - That is simpler, like the key in Redis. But all waiters still watch the same node, and nothing keeps them in order.
      - 这样更简单，就像 Redis 里的那个键。可所有等待者监听的还是同一个节点，先后顺序也没了保证。
  - label: ["watch the node just ahead of our own", 监听排在自己前面的那个节点]
    rounds: [rematch]
    code:
      - {sign: "-", of: impl/plain/internal/herd/lock.go, text: 'return l.Key + "/" + queue[0], nil'}
      - {sign: "+", of: impl/plain/onzookeeper/lock.go, text: 'return l.Key + "/" + queue[place-1], nil'}
    verdict:
      - A waiter's turn cannot come before the one ahead of it has left. So that node, its **predecessor**, is the only one worth watching.
      - 排在前面的那个不走，就轮不到自己。所以只有这个节点，也就是**前驱**，才值得监听。
