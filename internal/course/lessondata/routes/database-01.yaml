route: [variant insert-only, code take, variant take-over]

sheets:
  take:
    title: [A lease in one SQL statement, 一条 SQL 语句就是一份租约]
    blocks:
      - caption: ["So far: insert the row unless it exists", 刚才：这一行不存在才插入]
        run: insert-only
        of: impl/plain/internal/insert-only/lock.go
        whole: [acquireSQL]
      - caption: ["With a lease: or take the row over if it has expired", 加上租约：这一行过期了就接手]
        run: take-over
        of: impl/plain/internal/table-fixed/lock.go
        whole: [acquireSQL]
      - caption: ["Release: keep the row, so that the token never goes back", 释放：保留这一行，令牌才不会倒退]
        run: take-over
        of: impl/plain/internal/table-fixed/lock.go
        whole: [releaseSQL]
    say:
      - "`$1` is the lock's name, `$2` the owner, `$3` the TTL, and `now_ms()` our function for the database's time. This insert-or-update, an **upsert**, returns a token, or no row if the lock is taken."
      - "`$1` 是锁名，`$2` 是持有者，`$3` 是 TTL，`now_ms()` 是我们定义的数据库时间函数。遇到已有的行就改为更新的 `INSERT` 叫 **upsert**。它返回栅栏令牌；锁被占着，就不返回任何行。"
