route: [variant same-session, variant wrong-session, code pool, variant pinned]

sheets:
  pool:
    title: ["Two statements, each from the pool", "两条语句，各自从连接池取连接"]
    blocks:
      - caption: ["p.DB is a *sql.DB, which is a pool", "p.DB 是 *sql.DB，也就是连接池"]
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
      - caption: ["Unlock takes whichever connection is free", "Unlock 拿到哪个空闲连接就用哪个"]
        run: wrong-session
        of: impl/sessionlock/antipattern/pooled.go
        text: |
          _, err := p.DB.ExecContext(ctx, query, arg)
    say:
      - "Nothing ties the two statements to one session. The fix takes a connection for itself, and keeps it until the release."
      - "没有什么能保证两条语句走同一个会话。改法是独占一个连接，直到释放才归还。"
