headline: holders
main-variants: [still-believes, minority]
no-quiz: true # A picture gives an answer away.

variants:
  minority:
    label: [own deadline, 本地截止时间]
    skipped-marks: [healed] # The stop adds little to the story.
    skipped-questions: [b-holds] # The screen shows the answer before the question.
  still-believes:
    label: [no deadline, 无截止时间]
    skipped-questions: [b-holds] # The screen shows the answer before the question.

keywords:
  - ensemble, quorum lost, partition, CP, split brain, 少数派, 脑裂

released:
  title: [A holder in the minority, 持有者的服务器和它一起被隔离]
