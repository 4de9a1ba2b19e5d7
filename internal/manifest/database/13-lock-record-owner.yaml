level: advanced
headline: holders
route: [shared-owner, release-by-commit, owner-per-grant]
rows: [owner]

variants:
  shared-owner:
    label: [owner per instance, 按实例认主]
  release-by-commit:
    label: [release by commit, 靠提交释放]
  owner-per-grant:
    label: [owner per acquire, 按每次加锁认主]

keywords:
  - JdbcLockRegistry, DefaultLockRepository, CLIENT_ID, reentrant, 可重入
