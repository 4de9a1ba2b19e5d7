route: [variant get-then-del, code release, variant script]

sheets:
  release:
    title: ["A release in two commands", "分两条命令释放"]
    blocks:
      - caption: ["The function that A ran", "A 释放锁：先 GET 校验，再 DEL"]
        run: get-then-del
        of: impl/plain/internal/get-then-delete/lock.go
        whole: [release]
    say:
      - "A compares the owner in its own process. The key can change hands between `Get` and `DEL`. The fix moves the comparison into Redis, as a script."
      - "校验是在 A 的进程里做的，`Get` 和 `DEL` 之间，锁可能已经被别人拿走。改成 Lua 脚本，让 Redis 来校验就行了。"
