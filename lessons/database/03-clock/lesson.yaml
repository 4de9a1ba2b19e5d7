headline: holders
main-variants: [application-clock, database-clock]
rows: [clock]

variants:
  application-clock:
    label: [each client's clock, 客户端的时钟]
    skipped-marks: [a-releases] # The stop adds little to the story.
  database-clock:
    label: [the database's clock, 数据库的时钟]
    skipped-marks: [a-releases] # The stop adds little to the story.
  set-back:
    label: [clock set back, 时钟回拨]

keywords:
  - usingDbTime, time zone, clock skew, NOW(), 时区, 数据库时间

released:
  title: [Whose clock ends the lease, 租约结束了，是谁的时钟说的]
