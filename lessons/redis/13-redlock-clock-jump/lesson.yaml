headline: holders
ending: data
main-variants: [jump, marked]
no-quiz: true # A picture gives an answer away.

variants:
  jump:
    label: [a clock jumps, 时钟跳变]
    skipped-marks: [n3-votes, b-writes, a-writes, a-unsure]
    skipped-questions: [n3-votes, a-writes]
  marked:
    label: [guarded data, 存储层兜底]
    skipped-marks: [a-granted, a-marks, clock-jumps, b-granted, b-writes]
    skipped-questions: [a-writes]
  drift-too-fast:
    label: [clock 5% fast, 时钟快 5%]
  drift-within-bound:
    label: [clock 0.9% fast, 时钟快 0.9%]

teaches:
  - {en: 'Redlock', zh: 'Redlock|红锁'}

keywords:
  - is Redlock safe, Kleppmann, antirez, debate, criticism, clock jump, NTP, drift, 红锁争议, 安全, 时钟漂移, 时钟跳跃

released:
  title: [A clock that jumps, 时钟跳变]
  renamed:
    lock:report: lock:price # up to release 3
