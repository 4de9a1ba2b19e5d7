headline: holders
main-variants: [same-session, wrong-session, pinned]
rows: [owner]

variants:
  same-session:
    label: [idle pool, 连接池空闲]
  wrong-session:
    label: [busy pool, 连接池繁忙]
  pinned:
    label: [keep the connection, 独占连接]
    skipped-marks: [probe] # The stop adds little to the story.
  in-transaction:
    label: [in a transaction, 事务级的锁]
  mysql-crash:
    label: ["GET_LOCK, crash", GET_LOCK，崩溃]

keywords:
  - pg_advisory_lock, pg_advisory_unlock, GET_LOCK, PgBouncer, you don't own a lock of type ExclusiveLock, migration lock, Flyway, pooler in transaction mode, 事务模式
  - session level versus transaction level, pg_try_advisory_xact_lock, RELEASE_LOCK, different connection, ConcurrentMigrationError, Timed out trying to acquire a postgres advisory lock
  - golang-migrate, goose, migration hangs, can't acquire database lock, advisory lock not released, 迁移卡住
  - advisory lock taken twice, locks stack, one unlock is not enough, 重复加锁
