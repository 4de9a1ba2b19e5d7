route: [variant gives-up, code monitor, variant carries-on]

sheets:
  monitor:
    title: ["An error taken for a lost lock", "把出错当成了丢锁"]
    blocks:
      - caption: ["A's watch on its own key", "A 监听自己的 key，出错就放弃"]
        run: gives-up
        of: impl/consullock/antipattern/brokenwatch.go
        text: |
          func (l *watchedLease) monitor(ctx context.Context, b engine.Backend) {
            for since := uint64(0); ; {
              e, index, err := b.WatchKey(ctx, l.Key(), since, watchWait)
              if ctx.Err() != nil {
                return
              }
              if err != nil || e.Session == "" || e.Owner != l.Owner() {
                // the mistake: an error says nothing about the key
                l.gaveUp.Store(true)
                l.End(lock.ErrLost)
                return
              }
              since = index
            }
          }
    say:
      - "`err != nil` shares a branch with a real loss. After `gaveUp`, the release sends nothing, and the session is still renewed."
      - "`err != nil` 和真正丢锁走了同一个分支。设了 `gaveUp` 之后，释放锁时不会发请求，会话却还在续期。"
