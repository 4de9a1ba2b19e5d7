route: [variant insert-only, code take, variant take-over]

sheets:
  take:
    title: [A lease in one SQL statement, 一条 SQL 实现带过期时间的锁]
    blocks:
      - caption: ["So far: insert the row unless it exists", 原来的写法：记录不存在才插入]
        run: insert-only
        of: impl/plain/internal/insert-only/lock.go
        whole: [acquireSQL]
      - caption: ["With a lease: or take the row over if it has expired", 加上过期时间：记录已过期就直接抢占]
        run: take-over
        of: impl/plain/internal/table-fixed/lock.go
        whole: [acquireSQL]
      - caption: ["Release: keep the row, so that the token never goes back", 释放锁：不删记录，避免 token 回退]
        run: take-over
        of: impl/plain/internal/table-fixed/lock.go
        whole: [releaseSQL]
    say:
      - "`$1` is the lock's name, `$2` the owner, `$3` the TTL, and `now_ms()` our function for the database's time. This insert-or-update, an **upsert**, returns a token, or no row if the lock is taken."
      - "`$1` 是锁名，`$2` 是持有者，`$3` 是 TTL，自定义函数 `now_ms()` 取数据库时间。这种冲突时转为更新的 `INSERT` 叫 **upsert**，抢到锁就返回 token，否则结果为空。"
