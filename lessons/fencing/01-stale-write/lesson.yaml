headline: tokens
ending: data
main-variants: [late-write, late-write-fenced]

variants:
  plain-resource:
    label: ["pause, no tokens", 停顿，不校验]
  fenced-resource:
    label: ["pause, tokens", 停顿，校验]
  late-write:
    label: [no token check, 不校验 token]
    skipped-marks: [a-granted, a-expires, b-granted, b-writes]
    skipped-questions: [a-writes]
  late-write-fenced:
    label: [token check, 校验 token]
    skipped-marks: [a-granted, a-expires, b-granted]
    skipped-questions: [a-writes]

teaches:
  - {en: '\btokens?\b|fencing', zh: '\btoken|fencing'}

keywords:
  - fencing token, Kleppmann, stale write, monotonic, reject old requests, 栅栏令牌, 单调递增, 旧请求

released:
  title: [A write that comes too late, 迟到的写入]
  renamed:
    lock:report: lock:price # up to release 3
