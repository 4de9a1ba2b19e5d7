headline: holders
main-variants: [predecessor-gone, look-again]
rows: [entry]

variants:
  predecessor-gone:
    label: [trust the wake-up, 唤醒即持锁]
    skipped-marks: [a-releases] # The stop adds little to the story.
  look-again:
    label: [look again, 重查队列]

keywords:
  - a waiter times out or dies, predecessor deleted, getChildren again, 中间节点, 前驱节点被删

released:
  title: [The one in the middle gives up, 排在中间的放弃了]
