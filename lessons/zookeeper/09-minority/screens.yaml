route: [variant still-believes, code work, variant minority]

sheets:
  work:
    title: ["Work without a deadline", "执行业务不设截止时间"]
    blocks:
      - caption: ["The end of Do, once A has the lock", "Do 的结尾：拿到锁就执行，不再检查"]
        run: still-believes
        of: impl/plain/internal/immortal-session/lock.go
        text: |
          return work(ctx, stat.Czxid) // no deadline, and no checks
      - caption: ["The fix", "改法：启动看门狗，丢锁就取消业务"]
        run: minority
        of: impl/plain/internal/zookeeper1/lock.go
        text: |
          held, stop := context.WithCancelCause(ctx)
          defer stop(nil)
          go l.watchdog(held, conn, node, began, func() { stop(ErrLost) })
          err = l.awaitTurn(held, conn, node)
          if err == nil {
            err = work(held, stat.Czxid)
          }
          return cmp.Or(context.Cause(held), err) // the first that is not nil
    say:
      - "The watchdog checks A's node regularly. If half the session timeout passes without an answer, it cancels `held`. That needs no message from any server."
      - "看门狗定期检查 A 的节点，会话超时过半仍没有响应，就取消 `held`，不依赖服务器的通知。"
