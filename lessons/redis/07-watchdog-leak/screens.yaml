route: [variant forgotten, code do, variant stop-and-join]

sheets:
  do:
    title: ["Release on every way out", "不管怎么退出都释放锁"]
    blocks:
      - caption: ["A called Acquire, and returned on an error. The fix is to call lock.Do", "A 调用 Acquire 后遇错直接返回了。改法是调用 lock.Do"]
        run: stop-and-join
        of: impl/lock/do.go
        text: |
          func Do(ctx context.Context, l Locker, key string,
            fn func(context.Context) error, opts ...Option) (err error) {
            lease, err := l.Acquire(ctx, key, opts...)
            if err != nil {
              return err
            }
            held, stop := WithLease(ctx, lease)
            defer stop()
            defer func() {
              err = errors.Join(err, lease.Release(context.WithoutCancel(ctx)))
            }()
            return fn(held)
          }
    say:
      - "`Acquire` starts the watchdog, and `Release` stops it. A's own code lacked the second `defer`, which releases the lock."
      - "`Acquire` 启动看门狗，`Release` 停掉看门狗。A 自己的代码缺的是第二个 `defer`，也就是释放锁的那个。"
