route: [variant from-reply, code deadline, variant from-request]

sheets:
  deadline:
    title: ["The holder's deadline", "在本地计算到期时间"]
    blocks:
      - caption: ["The end of Do, after the reply has granted the lock", "Do 的结尾：收到加锁成功的响应后才开始计时"]
        run: from-reply
        of: impl/plain/internal/count-from-reply/lock.go
        text: |
          expiry := time.Now().Add(l.TTL) // counted from the reply
          held, stop := context.WithDeadlineCause(ctx, expiry, ErrLost)
          defer stop()
          err = work(held)
      - caption: ["The fix changes the first line", "只改第一行：从发请求前算起"]
        run: from-request
        of: impl/plain/internal/redis3/lock.go
        text: |
          expiry := ours.sent.Add(l.TTL) // counted from before the request
    say:
      - "Redis starts the lease when the request arrives. `time.Now()` is later than that, by as long as the reply took. `ours.sent` is always earlier."
      - "请求一到，Redis 就开始倒计时。`time.Now()` 比那一刻晚，响应延迟多久就晚多久；`ours.sent` 则一定更早。"
