headline: stock
main-variants: [fail-open, fail-closed, data-defends]

variants:
  fail-open:
    label: [fail open, 放行]
    skipped-questions: [a-error] # Too much happens before the answer.
  fail-closed:
    label: [fail closed, 拒绝]
  data-defends:
    label: [guarded data, 数据库兜底]
  error-as-held:
    label: [skip the job, 跳过任务]
  only-saves-work:
    label: [run the job anyway, 照常执行任务]

postponed:
  b-error: a-sells

keywords:
  - Redis is down, fail open, fail closed, fallback, degrade, connection refused, RedisConnectionException, Redis 挂掉, 不可用, 降级
  - high availability, outage, timeouts, circuit breaker, 高可用, 熔断
