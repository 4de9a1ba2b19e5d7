route: [variant no-lock, variant lock-only, code fetch, variant check-again]

sheets:
  fetch:
    title: ["The miss is older than the lock", "拿到锁后没有再查缓存"]
    blocks:
      - caption: ["The function that each client ran", "查缓存，未命中就加锁，然后直接重建"]
        run: lock-only
        of: impl/apps/cache/antipattern/fetch.go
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
      - "阻塞在 `Acquire` 期间，持有者已经写好了缓存。所以要双重检查：重建之前再调一次 `e.Get`。"
