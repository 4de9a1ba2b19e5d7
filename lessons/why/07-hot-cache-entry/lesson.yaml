headline: queries
main-variants: [no-lock, lock-only, check-again]

variants:
  no-lock:
    label: [no lock, 不加锁]
    skipped-questions: [b-misses] # Too much happens before the answer.
  lock-only:
    label: [only a lock, 只加锁]
    skipped-marks: [too-long] # Too much happens before the answer, and this stop adds little.
  check-again:
    label: ["lock, check again", 加锁后再查]

postponed:
  b-granted: 128ms

keywords:
  - cache stampede, dogpile, hot key, singleflight, rebuild, double check, 缓存击穿, 热点, 缓存重建, 双重检查
