route: [variant replaced, code path, variant escaped]

sheets:
  path:
    title: ["From a key to a path", "从键到路径"]
    blocks:
      - caption: ["The function that names a lock's queue", "给锁的队列起名的函数"]
        run: replaced
        of: impl/zklock/antipattern/replacedkey.go
        text: |
          func (dashes) Queue(key string) string {
            return strings.Map(func(r rune) rune {
              if r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' ||
                r >= '0' && r <= '9' {
                return r
              }
              return '-'
            }, key)
          }
    say:
      - "All other characters become the same dash, so two keys can get one path. The fix escapes each character in its own way."
      - "其他字符一律变成同一个短横线，两个键就可能得到同一条路径。改法是转义，让每个字符各有各的写法。"
