route: [variant no-lock, variant lock-only, code fetch, variant check-again]

sheets:
  fetch:
    title: ["The miss is older than the lock", "未命中是加锁之前的事"]
    blocks:
      - caption: ["The function that each client ran", "每个客户端运行的函数"]
        run: lock-only
        of: impl/cache/antipattern/fetch.go
        text: |
          func FetchWithoutRecheck[V any](ctx context.Context, e cache.Entry[V],
            l lock.Locker, key string) (V, error) {
            value, found, err := e.Get(ctx)
            if found || err != nil {
              return value, err
            }
            lease, err := l.Acquire(ctx, key)
            if err != nil {
              return value, err
            }
            defer func() { _ = lease.Release(ctx) }()
            return cache.Rebuild(ctx, e) // WRONG: the miss is older than the lock
          }
    say:
      - "While a client waits in `Acquire`, the holder fills the cache. The fix repeats the first `e.Get` before it rebuilds the entry."
      - "客户端在 `Acquire` 里等待时，持有者已经填好了缓存。改法是重建之前再做一次开头的 `e.Get`。"
