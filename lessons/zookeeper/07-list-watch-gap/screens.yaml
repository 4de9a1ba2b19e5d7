route: [variant no-second-look, code watch, variant look-again]

sheets:
  watch:
    title: ["Setting the watch can fail", "注册监听可能失败"]
    blocks:
      - caption: ["In awaitTurn, after listing the queue; ahead is the node before ours", "awaitTurn 查完队列后，监听前一个节点 ahead"]
        run: no-second-look
        of: impl/plain/internal/watch-gap/lock.go
        text: |
          _, _, changed, err := conn.GetW(ahead) // sets a watch
          if err != nil && err != zk.ErrNoNode {
            return err
          }
          select {
          case <-changed: // list again: it may be a waiter that gave up
          case <-giveUp:
            return ErrHeld
          case <-ctx.Done():
          }
      - caption: ["The fix, before the wait", "改法：节点已删除就重查队列"]
        run: look-again
        of: impl/plain/internal/zookeeper1/lock.go
        text: |
          if err == zk.ErrNoNode {
            continue // it has gone since we listed the queue
          }
    say:
      - "`GetW` sets no watch on a missing node. The waiter ignores `ErrNoNode`, so it waits on a channel that never fires."
      - "节点不存在时，`GetW` 不会注册监听。这里忽略了 `ErrNoNode`，结果阻塞在 channel 上，永远等不到通知。"
