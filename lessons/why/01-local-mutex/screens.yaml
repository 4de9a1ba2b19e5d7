route: [variant local-mutex, variant shared-lock, code lock]

sheets:
  lock:
    title: ["To lock: try, wait, and try again", 加锁：抢不到就等一会儿再重试]
    blocks:
      - run: shared-lock
        of: impl/plain/internal/redis3/lock.go
        whole: [acquire]
    say:
      - "`try` creates the key in Redis, or returns `ErrHeld` if it exists. `acquire` repeats that after each `Poll`, and gives up after `Wait`. In the next lesson, you build `try`."
      - "`try` 到 Redis 里创建 key，已存在就返回 `ErrHeld`。`acquire` 每隔 `Poll` 重试一次，超过 `Wait` 就放弃。下一课动手实现 `try`。"
