route: [variant local-mutex, variant shared-lock, code lock]

sheets:
  lock:
    title: ["To lock: try, wait, and try again", 加锁：抢不到就等一会儿再重试]
    blocks:
      - run: shared-lock
        of: impl/plain/internal/redis3/lock.go
        whole: [acquire]
    say:
      - "`try` sends `SET lock:stock A#1 NX PX 30000`. `A#1` is the owner's id. `NX` sets the key only if it is absent; otherwise `try` returns `ErrHeld`. `PX` lets it expire after that many ms. The next lesson shows why."
      - "`try` 执行 `SET lock:stock A#1 NX PX 30000`，`A#1` 是持有者的唯一标识。`NX` 表示 key 不存在才写入，已存在则 `try` 返回 `ErrHeld`。`PX` 是过期时间（毫秒），下一课再细讲。"
