route: [variant queue, code join, code ahead]

sheets:
  join:
    title: [Joining the queue, 加入队列]
    blocks:
      - run: queue
        of: impl/plain/onzookeeper/lock.go
        whole: [join]
    say:
      - "The node is ephemeral, so it ends with the session, and sequential, so ZooKeeper appends the next number to its name."
      - "节点是临时的，随会话消失；也是顺序的，ZooKeeper 会在名字后面加上下一个编号。"
  ahead:
    title: [Who is ahead of us, 前面是谁]
    blocks:
      - run: queue
        of: impl/plain/onzookeeper/lock.go
        whole: [predecessor]
    say:
      - "If nobody is ahead, we have the lock. Otherwise we watch that one node and then ask again, since it may only have been a waiter that gave up."
      - "前面没有人，锁就是自己的。否则只监听那一个节点，之后再查一次：它也可能只是个放弃了的等待者。"
