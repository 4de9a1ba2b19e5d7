headline: stock
ending: sales
main-variants: [for-update, one-answer, nowait, conditional-update]
pair: [one-answer, conditional-update]

variants:
  one-answer:
    label: [only yes or no, 不返回失败原因]
  for-update:
    label: [FOR UPDATE, 普通 FOR UPDATE]
    skipped-questions: [a-holds] # Too much happens before the answer.
  nowait:
    label: [busy or sold out, 区分繁忙和售罄]
  no-savepoint:
    label: [no savepoint, 无保存点]
  savepoint:
    label: [with savepoints, 有保存点]
  conditional-update:
    label: [conditional update, 条件更新]
    skipped-marks: [three-ask] # The stop adds little to the story.

postponed:
  a-holds: 13ms

keywords:
  - NOWAIT, could not obtain lock on row, 55P03, 3572, deduct stock, fail fast, 扣库存, 快速失败, savepoint, 保存点
