route: [variant get-then-del, code release, variant script]

sheets:
  release:
    title: ["A release in two commands", "分两条命令释放"]
    blocks:
      - caption: ["The function that A ran", "A 运行的函数"]
        run: get-then-del
        of: impl/plain/internal/get-then-delete/lock.go
        whole: [release]
    say:
      - "A compares the owner in its own process. The key can change hands between `Get` and `DEL`. The fix moves the comparison into Redis, as a script."
      - "比较持有者是在 A 自己的进程里做的，`Get` 和 `DEL` 之间，键可能已经易主。改法是写成脚本，让 Redis 来比较。"
