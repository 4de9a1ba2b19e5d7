route: [variant largest-index, code index, variant reset]

sheets:
  index:
    title: ["Which index to wait for", "阻塞查询传哪个索引"]
    blocks:
      - caption: ["The waiter's query; q.Since is the index that it knows", "索引没变大就丢弃响应；q.Since 是已知的索引"]
        run: largest-index
        of: impl/consullock/antipattern/stuckindex.go
        text: |
          free, next, err := k.OneKey.Free(ctx, b, q)
          if next <= q.Since {
            return nil, q.Since, err // the mistake: next may be 0, to start again
          }
          return free, next, err
      - caption: ["The fix uses every reply, and chooses the next index like this", "改法：每个响应都处理，索引回退就重置为 0"]
        run: reset
        of: impl/consullock/internal/engine/target.go
        text: |
          func nextIndex(since, got uint64) uint64 {
            if got < since {
              return 0
            }
            return max(got, 1)
          }
    say:
      - "The waiter takes \"not larger\" for \"unchanged\". It drops the reply that says the lock is free, and asks again with its old index."
      - "这段代码把“没变大”当成了“没变化”。明明查到无人持锁，却丢弃响应，带着旧索引继续查。"
