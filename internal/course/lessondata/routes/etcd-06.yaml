route: [variant gap, variant from-the-past, code wait, variant watch-then-look]

sheets:
  wait:
    title: ["Watch, read, then wait", "先监听，再读，然后等待"]
    blocks:
      - caption: ["The fixed wait. The waiter in the first run lacked the read in the middle", "改好的等待函数。第一次运行中的等待者缺了中间那次读取"]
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
      - "此后的删除由监听报告，此前的删除由读取发现。少了这次读取，恰好发生在监听之前的删除就没人看见。"
