headline: holders
ending: workers
main-variants: [release-on-cancel, finish-first]

variants:
  release-on-cancel:
    label: [release at once, 立刻释放]
  finish-first:
    label: [finish first, 做完再释放]
  never-release:
    label: [no release, 不释放]

keywords:
  - ReleaseOnCancel, LeaderElectionReleaseOnCancel, graceful shutdown, two leaders, 双主, 优雅停机
  - second leader during a rolling update, 滚动更新
