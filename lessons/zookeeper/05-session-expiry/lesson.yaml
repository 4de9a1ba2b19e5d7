headline: holders
ending: data
main-variants: [cut-off, paused, paused-fenced]
no-quiz: true # A picture gives an answer away.

variants:
  crash:
    label: [A crashes, A 崩溃]
    skipped-questions: [b-holds] # The screen shows the answer before the question.
  cut-off:
    label: [cut off, 断网]
    skipped-questions: [b-holds] # The screen shows the answer before the question.
  cut-off-immortal:
    label: ["cut off, no deadline", 断网，无截止时间]
    skipped-questions: [b-holds] # The screen shows the answer before the question.
  paused:
    label: [A pauses, A 停顿]
    skipped-questions: [b-holds] # The screen shows the answer before the question.
  paused-fenced:
    label: ["pause, tokens", 停顿，验 token]
    skipped-questions: [b-holds] # The screen shows the answer before the question.

keywords:
  - SessionExpiredException, SUSPENDED, LOST, session lost while holding, 会话断开, ConnectionStateListener, session timeout, two holders, 会话过期, 会话超时
  - connection lost while holding the lock, network partition, reconnect, is a ZooKeeper lock safe, 网络断开, 安全
  - 会话结束了，持有者还不知道
  - two leaders, LeaderLatch, leadership after a rolling restart of the servers, 滚动重启, 双主
