headline: holders
ending: grant:B
main-variants: [setnx-expire, set-nx-px]

variants:
  setnx-expire:
    label: ["SETNX, EXPIRE", SETNX 加 EXPIRE]
    skipped-marks: [a-granted, b-refused, b-waits, ttl-ends]
    skipped-questions: [a-granted]
  set-nx-px:
    label: [one SET, 一条 SET]
    skipped-marks: [a-granted, a-crashes, b-refused, ttl-ends, b-granted, b-releases]
    skipped-questions: [a-granted]

teaches:
  - {en: '\bTTL', zh: 'TTL'}
  - {en: '\bleases?\b', zh: '锁.{0,4}过期|\bLease'}
  - {zh: '死锁'} # It also means a lock that is never released.

keywords:
  - SETNX, EXPIRE, SET NX PX, SET NX EX, setIfAbsent, not atomic, never expires, deadlock, simplest Redis lock, implement, 原子性, 死锁, 宕机, 实现分布式锁
  - how to implement a distributed lock with Redis, which commands, RedisTemplate, Jedis, holder crashes without releasing, 如何用 Redis 实现, 命令
  - GETSET, SETNX and GETSET, GETSET overwrites the expiry time in the value, 时间戳, GETSET 覆盖

also-asked:
  - Why can nobody get the lock since our last deployment?
  - What if the client dies between SETNX and EXPIRE?
  - Why do we have to delete a lock key by hand?
  - 发版之后所有请求都拿不到锁，是什么原因？
  - SETNX 成功了，EXPIRE 没执行会怎样？
  - 锁一直不释放，只能手动删 key，为什么？
