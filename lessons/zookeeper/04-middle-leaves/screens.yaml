route: [variant predecessor-gone, code wait, variant look-again]

sheets:
  wait:
    title: ["What a waiter does when it wakes", "收到通知后怎么处理"]
    blocks:
      - caption: ["The end of the loop in awaitTurn; changed is the watch on the node ahead", "awaitTurn 循环的结尾；changed 是对前一个节点的监听"]
        run: predecessor-gone
        of: impl/plain/internal/predecessor-gone/lock.go
        text: |
          select {
          case <-changed:
            return nil // that node has gone, so it is our turn
          case <-giveUp:
            return ErrHeld
          case <-ctx.Done():
          }
      - caption: ["The fix does not return, so the loop lists the queue again", "改法：不返回，继续循环，重查队列"]
        run: look-again
        of: impl/plain/internal/zookeeper1/lock.go
        text: |
          case <-changed: // list again: it may be a waiter that gave up
    say:
      - "Returning `nil` means \"we have the lock\". But the watch says only that one node has gone, not that ours is first."
      - "返回 `nil` 表示加锁成功。但收到通知只说明前一个节点删除了，不代表自己排到了第一。"
