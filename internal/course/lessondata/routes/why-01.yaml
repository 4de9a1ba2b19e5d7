route: [variant local-mutex, variant shared-lock, code lock]

sheets:
  lock:
    title: [The lock is one command, 加锁只是一条命令]
    blocks:
      - caption: ["The Go code that A ran; l is the lock, and ctx a time limit", A 运行的 Go 代码；l 是锁，ctx 是时限]
        run: shared-lock
        of: impl/plain/internal/redis3/lock.go
        text: l.Redis.Do(ctx, "SET", l.Key, owner, "NX", "PX", l.TTL.Milliseconds())
      - caption: [What Redis received, Redis 收到的命令]
        run: shared-lock
        of: A
        text: "SET lock:stock A#1 NX PX 30000"
    say:
      - "`A#1` is the owner: an id for A's first attempt. `NX` sets the key only if it is absent. `PX` lets it expire after that many milliseconds; the next lesson shows why."
      - "`A#1` 是持有者的 id，表示 A 的第一次加锁。`NX`：键不存在才写入。`PX`：过这么多毫秒后键自动过期，下一课会讲为什么。"
