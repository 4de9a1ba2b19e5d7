route: [variant local-mutex, variant shared-lock, code lock]

sheets:
  lock:
    title: ["To lock: try, wait, and try again", 加锁：试一次，等一会儿，再试]
    blocks:
      - run: shared-lock
        of: impl/plain/internal/redis3/lock.go
        whole: [acquire]
    say:
      - "`try` sends `SET lock:stock A#1 NX PX 30000`. `A#1` is the owner's id. `NX` sets the key only if it is absent; otherwise `try` returns `ErrHeld`. `PX` lets it expire after that many ms. The next lesson shows why."
      - "`try` 发送 `SET lock:stock A#1 NX PX 30000`。`A#1` 是持有者的 id。`NX`：键不存在才写入，否则 `try` 返回 `ErrHeld`。`PX`：过这么多毫秒键就过期，下一课会讲为什么。"
