route: [variant predecessor-gone, code wait, variant look-again]

sheets:
  wait:
    title: ["What a waiter does when it wakes", "等待者醒来后做什么"]
    blocks:
      - caption: ["The end of the loop in awaitTurn; changed is the watch on the node ahead", "awaitTurn 循环的结尾；changed 是对前一个节点的监听"]
        run: predecessor-gone
        of: impl/plain/internal/predecessor-gone/lock.go
        text: |
          select {
          case <-changed:
            ours.sent = time.Now()
            return nil // that node has gone, so it is our turn
          case <-giveUp:
            return ErrHeld
          case <-ctx.Done():
          }
      - caption: ["The fix does not return, so the loop lists the queue again", "改法：不返回，循环会重新列出队列"]
        run: look-again
        of: impl/plain/onzookeeper/lock.go
        text: |
          case <-changed: // list again: it may be a waiter that gave up
    say:
      - "`return nil` means \"we have the lock\". But the watch says only that one node has gone, not that ours is first."
      - "`return nil` 表示“拿到锁了”。可监听只说明有一个节点没了，并不说明自己排到了第一。"
