route: [variant still-believes, code work, variant minority]

sheets:
  work:
    title: ["Work without a deadline", "没有期限的任务"]
    blocks:
      - caption: ["The end of Do, once A has the lock", "Do 的结尾，此时 A 已拿到锁"]
        run: still-believes
        of: impl/plain/internal/immortal-session/lock.go
        text: |
          return work(ctx, token) // no deadline, and no checks
      - caption: ["The fix", "改法"]
        run: minority
        of: impl/plain/onzookeeper/lock.go
        text: |
          held, stop := context.WithCancelCause(ctx)
          defer stop(nil)
          go l.watchdog(held, ours, func() { stop(ErrLost) })
          err = work(held, token)
          return cmp.Or(context.Cause(held), err) // the first that is not nil
    say:
      - "The watchdog checks A's node regularly. If a whole session timeout passes without an answer, it cancels `held`. That needs no message from any server."
      - "看门狗定期确认 A 的节点。整整一个会话超时都没有回音，它就取消 `held`，无需任何服务器来通知。"
