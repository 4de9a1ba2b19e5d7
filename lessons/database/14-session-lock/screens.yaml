route: [variant same-session, variant wrong-session, code pool, variant pinned]

sheets:
  pool:
    title: ["Two statements, each from the pool", "加锁和解锁各自从连接池取连接"]
    blocks:
      - caption: ["p.DB is a *sql.DB, which is a pool", "通过连接池 p.DB（*sql.DB）加锁，锁没释放就归还了连接"]
        run: same-session
        of: impl/sessionlock/antipattern/pooled.go
        text: |
          func (p Pooled) TryLock(ctx context.Context, key string) (
            granted bool, err error) {
            query, arg := p.choose(key, "SELECT pg_try_advisory_lock($1)",
              "SELECT GET_LOCK(?, 0)")
            // The mistake: the connection returns to the pool with the lock.
            err = p.DB.QueryRowContext(ctx, query, arg).Scan(&granted)
            return granted, err
          }
      - caption: ["Unlock takes whichever connection is free", "Unlock 任取一个空闲连接来解锁"]
        run: wrong-session
        of: impl/sessionlock/antipattern/pooled.go
        text: |
          _, err := p.DB.ExecContext(ctx, query, arg)
    say:
      - "Nothing ties the two statements to one session. The fix takes a connection for itself, and keeps it until the release."
      - "两条语句不一定走同一个会话。正确做法是独占一个连接，释放锁之后再归还。"
