headline: votes:A
main-variants: [three-of-five, two-of-five]
no-quiz: true # A picture gives an answer away.

variants:
  four-of-five:
    label: [one server down, 一台宕机]
    skipped-questions: [answers] # The screen shows the answer before the question.
  three-of-five:
    label: [two servers down, 两台宕机]
    skipped-questions: [answers] # The screen shows the answer before the question.
  two-of-five:
    label: [three servers down, 三台宕机]
  patient:
    label: [long timeout, 超时很长]

keywords:
  - Redlock algorithm, antirez, quorum, majority, independent masters, ErrFailed, unable to achieve a quorum, 红锁算法, 原理, 过半
  - how many nodes, N/2+1, split vote, ExecutionError, lock already taken, 几个节点
  - one server down, one node unreachable, slow redsync, 挂一台, 一个节点宕机, 节点连不上
