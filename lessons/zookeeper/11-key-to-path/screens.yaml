route: [variant replaced, code path, variant escaped]

sheets:
  path:
    title: ["From a key to a path", "把 key 转成路径"]
    blocks:
      - caption: ["The function that names a lock's queue", "生成队列名：只保留字母和数字"]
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
      - "其他字符都换成了短横线，不同的 key 就可能得到同一条路径。改法是转义，不同字符的编码各不相同。"
