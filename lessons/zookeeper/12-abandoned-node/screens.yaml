route: [variant node-stays, code clean-up, variant node-deleted]

sheets:
  clean-up:
    title: ["A clean-up that comes too late", "清理逻辑注册得太晚"]
    blocks:
      - caption: ["In Do, after the node has joined the queue", "Do 里入队之后：先等锁，再注册清理逻辑"]
        run: node-stays
        of: impl/plain/internal/abandoned-node/lock.go
        text: |
          err = l.awaitTurn(held, conn, node)
          if err == nil {
            defer conn.Close() // too late for a waiter that gives up
            defer func() { err = combine(err, release(conn, node)) }()
            err = work(held, stat.Czxid)
          }
      - caption: ["The fix defers both before the wait", "改法：两个 defer 都放在等待之前"]
        run: node-deleted
        of: impl/plain/internal/zookeeper1/lock.go
        text: |
          defer conn.Close() // whatever fails, our node ends with the session
          node, err := l.join(conn) // such as "/report/lock-0000000007"
          if err != nil {
            return err
          }
          defer func() { err = combine(err, release(conn, node)) }()
    say:
      - "A waiter that gives up returns before either `defer` is set. Its session stays open, so its node stays in the queue."
      - "放弃等待的客户端还没执行到 `defer` 就返回了。会话没关，它的节点就一直留在队列里。"
