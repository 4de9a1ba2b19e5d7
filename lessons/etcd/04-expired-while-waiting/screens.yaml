route: [variant unseen, code wait, variant looks]

sheets:
  wait:
    title: ["Nobody is ahead, but are we still there?", "漏查了自己的 key"]
    blocks:
      - caption: ["The waiter's loop; returning nil grants the lock", "循环等锁，只查更早的 key；返回 nil 即加锁成功"]
        run: unseen
        of: impl/etcdlock/antipattern/grantedwithoutkey.go
        text: |
          for {
            // The mistake: it reads only older keys, and not its own.
            res, err := e.txn(ctx, etcdlock.Txn{
              Then: []etcdlock.Op{etcdlock.Newest(e.prefix, 1, revision-1)}})
            switch {
            case err != nil, len(res.Read[0]) == 0:
              return err
            case !waits:
              return errBusy
            }
            if err := e.waitForDelete(ctx, res.Read[0][0].Key, revision); err != nil {
              return err
            }
          }
    say:
      - "An empty result says that no older key is left. The waiter's own key may have expired too. The fix checks that key in the same transaction."
      - "结果为空只说明前面没有 key，但自己的 key 也可能已经过期。改法是在同一个事务里确认自己的 key 还在。"
