level: more
headline: woken
route: [herd, queue]

variants:
  herd:
    label: [one key for all, 共用一个键]
  queue:
    label: [a key each, 每人一个键]

keywords:
  - prefix, revision order, herd, fair, 前缀, 排队, 惊群
