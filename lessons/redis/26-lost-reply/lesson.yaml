headline: holders
ending: grant:B
main-variants: [give-up, retry, withdraw]

variants:
  give-up:
    label: [give up, 放弃]
    skipped-questions: [key-set] # Too much happens before the answer.
  retry:
    label: [try again, 直接重试]
  withdraw:
    label: ["withdraw, try again", 撤回再重试]
  late-request:
    label: [late request, 请求延迟]

keywords:
  - timeout on SET, RedisTimeoutException, RedisResponseTimeoutException, i/o timeout, retry finds its own key, 加锁超时, 响应丢失, 响应超时
