headline: holders
ending: grant:B
main-variants: [other-thread, lease-ended, never-locked, same-id]
pair: [other-thread, same-id]
rows: [owner]

variants:
  other-thread:
    label: [another thread, 换了线程]
    skipped-questions: [a-unlocks] # Too much happens before the answer.
  lease-ended:
    label: [short leaseTime, leaseTime 太短]
  never-locked:
    label: [failed tryLock, tryLock 失败]
  same-id:
    label: [the same id, 同一个 ID]

keywords:
  - IllegalMonitorStateException, attempt to unlock lock, not locked by current thread by node id, isHeldByCurrentThread, threadId, async, CompletableFuture, reactive, 解锁报错, 跨线程, 异步
