route: [variant timestamp, code expiry, variant stopwatch, variant holder-crashes]

sheets:
  expiry:
    title: ["Another machine's timestamp", "跨机器比较时间戳"]
    blocks:
      - caption: ["How B reads the record; an empty holder means that the lock is free", "B 读取记录，判断是否过期；持有者为空表示无人持锁"]
        run: timestamp
        of: impl/caslock/antipattern/timestamp.go
        text: |
          func (s stamped) Get(ctx context.Context, key string) (
            string, int64, error) {
            record, version, err := s.store.Get(ctx, key)
            holder, stamp, _ := strings.Cut(record, " until ")
            expiry, _ := strconv.ParseInt(stamp, 10, 64) // a free record has none
            if clock.Wall(s.clock).UnixMilli() > expiry {
              // WRONG: our clock against the holder's
              return "", version, err
            }
            return holder + " ttl=" + s.ttl.String(), version, err
          }
    say:
      - "A wrote `expiry` by its clock, and B compares it with its own. The fix stores only the lease's length, and B measures how long the version stays the same."
      - "`expiry` 是 A 按自己的时钟写的，B 却拿自己的时钟去比。改法是只存 TTL，由 B 自己计时，看版本号多久没变。"
