route: [variant queue, code join, code ahead]

sheets:
  join:
    title: [Joining the queue, 创建临时顺序节点排队]
    blocks:
      - run: queue
        of: impl/plain/internal/zookeeper1/lock.go
        whole: [join]
    say:
      - "The node is ephemeral, so it ends with the session, and sequential, so ZooKeeper appends the next number to its name."
      - "“临时”是指会话结束就自动删除；“顺序”是指 ZooKeeper 会在节点名后面加上递增的序号。"
  ahead:
    title: [Who is ahead of us, 找出前一个节点]
    blocks:
      - run: queue
        of: impl/plain/internal/zookeeper1/lock.go
        whole: [predecessor]
    say:
      - "If nobody is ahead, we have the lock. Otherwise we watch that one node and then ask again, since it may only have been a waiter that gave up."
      - "前面没有节点就是加锁成功。否则只监听前一个节点，收到通知后重查，因为对方可能只是中途放弃了。"
