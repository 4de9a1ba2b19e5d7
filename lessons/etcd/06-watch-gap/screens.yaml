route: [variant gap, variant from-the-past, code wait, variant watch-then-look]

sheets:
  wait:
    title: ["Watch, read, then wait", "先监听，再读，然后等待"]
    blocks:
      - caption: ["The fixed wait. The waiter in the first run lacked the read in the middle", "改好的等锁函数；第一个方案少了中间那次查询"]
        run: watch-then-look
        of: impl/etcdlock/antipattern/herdwatch.go
        text: |
          func (s *session) waitForDelete(ctx context.Context, key string,
            _ int64) error {
            watch, err := s.store.Watch(ctx, key)
            if err != nil {
              return err
            }
            defer watch.Close()
            res, err := s.txn(ctx, etcdlock.Txn{
              Then: []etcdlock.Op{etcdlock.Get(key)}})
            if err != nil || len(res.Read[0]) == 0 {
              return err
            }
            return watch.WaitDeleted(ctx)
          }
    say:
      - "The watch reports a deletion from now on, and the read finds an earlier one. Without the read, a deletion just before the watch goes unseen."
      - "注册之后的删除有通知，注册之前的删除靠查询发现。少了这次查询，注册前一刻的删除就会漏掉。"
