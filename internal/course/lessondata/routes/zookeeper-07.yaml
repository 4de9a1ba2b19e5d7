route: [variant no-second-look, code watch, variant look-again]

sheets:
  watch:
    title: ["Setting the watch can fail", "设置监听可能失败"]
    blocks:
      - caption: ["In awaitTurn, after listing the queue; ahead is the node before ours", "awaitTurn 列出队列之后；ahead 是排在前面的节点"]
        run: no-second-look
        of: impl/plain/internal/watch-gap/lock.go
        text: |
          _, _, changed, err := ours.conn.GetW(ahead) // sets a watch
          if err != nil && err != zk.ErrNoNode {
            return err
          }
          select {
          case <-changed: // list again: it may be a waiter that gave up
          case <-giveUp:
            return ErrHeld
          case <-ctx.Done():
          }
      - caption: ["The fix, before the wait", "改法：在等待之前判断"]
        run: look-again
        of: impl/plain/onzookeeper/lock.go
        text: |
          if err == zk.ErrNoNode {
            continue // it has gone since we listed the queue
          }
    say:
      - "`GetW` sets no watch on a missing node. The waiter ignores `ErrNoNode`, so it waits on a channel that never fires."
      - "节点不存在时，`GetW` 不会设置监听。等待者忽略了 `ErrNoNode`，于是守着一个永远不会有消息的通道。"
