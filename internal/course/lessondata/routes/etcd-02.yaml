route: [run meet, code keepalive, attack, mend, fix]

scenario: |
  store etcd
  lock lock:order:1
  check mutual-exclusion
  param kind=etcd/plain/ignore-keepalive ttl=9s
  until 30s
  variant meet
  variant move
  variant told kind=etcd/plain/no-deadline
  variant rematch kind=etcd/plain
  client A: acquire; work 24s until-lost; release
  client B: at 5s acquire; work 4s; release
  fault partition A etcd from 4s to {dial} when variant=move,told,rematch
dial:
  label: [A is cut off until, A 断网直到]
  values: 5s 6s 7s 8s 9s 10s 11s 12s 13s 14s 15s 16s 17s 18s 19s 20s
axis: [30s 100]
rule: mutual-exclusion
edge: true
goal: ["What is the shortest outage after which A and B both claim the lock?", 网络最少断多久，A 和 B 就都会以为自己持有锁？]
question: ["When do A and B both think that they have the lock?", A 和 B 什么时候都会以为自己持有锁？]
ask: ["A never noticed that its lease had ended. Which change mends that?", A 始终没发现租约已经结束。哪个改法能修好它？]

sheets:
  keepalive:
    title: [How A keeps its lease, A 怎样保住租约]
    blocks:
      - of: impl/plain/internal/ignore-keepalive/lock.go
        whole: [watchdog, renew]
    say:
      - A never pauses, and it stops its work as soon as its lock reports a loss. You will cut its network for a while.
      - A 从不暂停，而且锁一报告丢失，它就停下工作。你来把它的网络切断一段时间。

results:
  - if: breaks; owner at {dial} = A
    say:
      - The link is back while A still has its key, but TCP resends lost messages only after a pause. The lease ends first, B gets in, and A works on.
      - 网络恢复时 A 的键还在，可 TCP 要隔一阵才重发丢失的消息。租约先到期了，B 进来了，A 还在工作。
    claims: believers at {B.acquire.at} = A, B; A.work = ok
  - if: breaks
    say:
      - No keep-alive got through for {$ttl}. B has the lock at {B.acquire.at}, and A works on as if nothing had happened.
      - 整整 {$ttl} 没有一次续期送到。B 在 {B.acquire.at} 拿到了锁，A 却若无其事地继续工作。
    claims: believers at {B.acquire.at} = A, B; A.work = ok
  - if: A.work = lost
    say:
      - A gets no answer, and stops at its own deadline, at {A.work.at}. B has the lock only at {B.acquire.at}.
      - A 收不到应答，到了自己的期限 {A.work.at} 就停手。B 到 {B.acquire.at} 才拿到锁。
    claims: A.work.at < {B.acquire.at}
  - say:
      - The network is back in time for a keep-alive to refill the lease. B waits until A is done.
      - 网络恢复得及时，续期又把租约续满了。B 一直等到 A 做完。
    claims: A.release = ok; B.acquire.at > {A.work.at}

rounds:
  meet:
    label: [all goes well, 一切顺利]
    shown: 5s
    stops:
      - at: start
        say:
          - A ties its key to a lease of {$ttl}, and works much longer. B puts its own key behind A's, and waits.
          - A 把自己的键绑在 {$ttl} 的租约上，工作却要久得多。B 把自己的键排在后面等着。
        claims: A.work.took > {$ttl}
      - at: etcd exec A KEEPALIVE
        say:
          - A sends a **keep-alive**, which is etcd's word for a renewal. etcd answers that the lease is back at {$ttl}.
          - A 发出 **keep-alive**，也就是 etcd 里的续期。etcd 答复说，租约回到了 {$ttl}。
        claims: A.sends[KEEPALIVE] > 1; owner at {now} = A
      - at: B return acquire
        say:
          - The keep-alives carried A through its work. Its release ends the lease, and B's key is now the oldest.
          - 一次次续期让 A 撑到了工作结束。释放结束了租约，B 的键就成了最早的一个。
        claims: A.release = ok; holds
  move:
    label: [ignore the answers, 不看应答]
    shown: 17s
    stops:
      - at: etcd expire
        say:
          - A's keep-alives did not get through in time, so etcd ends the lease and deletes A's key.
          - A 的续期没能及时送到，etcd 结束了租约，删掉了 A 的键。
        claims: owner at {now} != A; believers at {now} = A
      - at: broken
        say:
          - B gets the lock. A's keep-alives have failed, but A throws their results away, and works until {A.work.at}.
          - B 拿到了锁。A 的续期明明失败了，它却把结果扔掉，一直工作到 {A.work.at}。
        claims: believers at {now} = A, B; A.work = ok
  told:
    label: [stop when told, 收到通知才停]
    shown: 17s
    results:
      - if: breaks
        say:
          - B has the lock at {B.acquire.at}. Nothing from etcd can reach A, so A works on until {A.work.at}.
          - B 在 {B.acquire.at} 拿到了锁。etcd 的消息到不了 A，A 一直工作到 {A.work.at}。
        claims: believers at {B.acquire.at} = A, B
      - if: A.work = lost
        say:
          - By luck, the network is back in time for A to hear that its lease is gone, just before B does.
          - 碰巧网络恢复得及时，A 赶在 B 之前得知租约已经没了。
        claims: A.work.at > {dial}; A.work.at < {B.acquire.at}
  rematch:
    label: [keep a deadline, 自己记期限]
    shown: 17s
    stops:
      - at: A return work
        say:
          - A sent its last answered keep-alive {$ttl} ago. It needs no message to know that its time is up, and stops.
          - 最后一次得到应答的续期是 {$ttl} 前发出的。不用谁来通知，A 就知道时间到了，于是停手。
        claims: A.work.at = 12s; believers at {now} = none
      - at: B return acquire
        say:
          - B gets the lock only now. A counted from before its request, so its deadline came before etcd's.
          - B 到现在才拿到锁。A 从发出请求之前算起，所以它的期限比 etcd 的早。
        claims: believers at {now} = B; A.work = lost

patches:
  - label: ["stop when etcd says that the lease is gone", etcd 说租约没了就停手]
    rounds: [told]
    code:
      - {from: impl/plain/internal/ignore-keepalive/lock.go, to: impl/plain/internal/no-deadline/lock.go, in: [watchdog]}
    verdict:
      - The outage that ends the lease also keeps the bad news from A. It learns only once the network is back.
      - 让租约到期的那次断网，也挡住了坏消息。要等网络恢复，A 才会知道。
  - label: ["also stop one TTL after the last good keep-alive", 上次续期成功后满一个 TTL，也停手]
    rounds: [rematch]
    code:
      - {from: impl/plain/internal/ignore-keepalive/lock.go, to: impl/plain/onetcd/lock.go, in: [watchdog]}
    verdict:
      - Only a keep-alive that succeeds moves A's deadline. A can still lose the lock, but it stops before B can start.
      - 只有续期成功，A 的期限才往后推。A 仍可能丢锁，但会在 B 开始之前停手。
