route: [variant gives-up, code watchdog, variant retries]

sheets:
  watchdog:
    title: ["A watchdog that quits at the first error", "一出错就退出的看门狗"]
    blocks:
      - caption: ["A's watchdog", "A 的看门狗：定时续期，出错就 return"]
        run: gives-up
        of: impl/redislock/antipattern/quittingwatchdog.go
        text: |
          func (q quitter) watch(l *engine.Lease, r lock.Renewal) (stop func()) {
            due := l.Deadline().Add(r.Every - engine.SpecOf(l).TTL)
            l.Extend(due.AddDate(100, 0, 0)) // now only the watchdog can end it
            ctx, cancel := context.WithCancel(context.Background())
            q.clk.Go(func() {
              for q.clk.Sleep(ctx, due.Sub(q.clk.Now())) == nil {
                due = q.clk.Now().Add(r.Every)
                if err := l.Renew(ctx); err != nil {
                  return // the mistake
                }
              }
            })
            return cancel
          }
    say:
      - "One failed `Renew` ends the loop, and nothing tells the work. The fix retries while the lease lasts, and keeps the holder's own deadline."
      - "`Renew` 失败一次，循环就结束了，业务代码却感知不到。应该在锁过期前不断重试，同时在本地记录到期时间。"
