route: [run meet, code transfer, attack, mend, fix]

scenario: |
  store mysql postgres
  lock lock:stock
  resource mug=10
  resource cup=10
  check no-conflict-error
  param kind=rowlock resource=stock store=mysql
  until 1100ms
  variant meet
  variant move
  variant postgres store=postgres
  variant rematch
  client A when variant=meet,move,postgres: move mug cup call-order
  client B when variant=meet,move,postgres: at {dial} move cup mug call-order
  client A when variant=rematch: move mug cup
  client B when variant=rematch: at {dial} move cup mug
dial:
  label: [B starts later by, B 晚开始]
  values: 6ms 5ms 4ms 3ms 2ms 1ms 0s
axis: [15ms 98, 1100ms 100]
rule: no-conflict-error
edge: true
goal: ["What is the widest gap between the two transfers at which one fails?", 两次调拨最多相隔多久，就会有一个失败？]
question: ["When does a transfer fail?", 调拨什么时候会失败？]
ask: ["Each transaction waited for the other. Which change stops that?", 两个事务互相等待。哪个改法能阻止它？]

sheets:
  transfer:
    title: [One transfer, 一次调拨]
    blocks:
      - caption: ["In one transaction: take from one row, then add to the other", 在一个事务里：先从一行减去，再给另一行加上]
        of: impl/rowlock/antipattern/stock.go
        whole: [update]
    say:
      - No line says "lock", but each `UPDATE` locks its row. You need no fault; you only choose when B starts.
      - 没有哪一行写着“加锁”，但每条 `UPDATE` 都会锁住那一行。不需要故障，你只要选 B 什么时候开始。

results:
  - if: breaks
    say:
      - A has mug and needs cup. B has cup and needs mug. The database ends that by failing one of them.
      - A 拿着 mug 要 cup，B 拿着 cup 要 mug。数据库只好让其中一个失败。
    claims: value mug at end != 10
  - say:
      - A has both rows before B gets one. So B comes second, and both transfers succeed.
      - B 还一行都没拿到，A 已经拿齐了两行。B 排在后面，两次调拨都成功。
    claims: A.move = ok; B.move = ok; A.move.at < {B.move.at}

rounds:
  meet:
    label: [all goes well, 一切顺利]
    shown: 6ms
    stops:
      - at: start
        say:
          - A table of stock has two rows, mug and cup. A moves one item from mug to cup. B moves one the other way, {dial} later.
          - 库存表里有 mug 和 cup 两行。A 从 mug 调一件到 cup；{dial} 之后，B 反过来调一件。
        claims: B.move.start = {dial}
      - at: mysql exec A cup
        say:
          - A has changed both rows. Each stays locked until A's transaction commits.
          - A 改完了两行。在 A 的事务提交之前，它们都一直锁着。
        claims: A.move = ok; A.move.at > {now}
      - at: mysql exec B COMMIT
        say:
          - A had committed before B needed a row, so both transfers succeed.
          - B 用到这两行之前，A 已经提交了，两次调拨都成功。
        claims: B.move = ok; B.move.took = {A.move.took}
  move:
    label: [in the call's order, 按调用的顺序]
    shown: 1ms
    stops:
      - at: mysql note waits
        say:
          - Each has locked its first row. A now needs cup, and waits for B to commit.
          - 双方各锁住了第一行。A 现在需要 cup，只能等 B 提交。
        claims: A.move.at > {now}; B.move.at > {now}
      - at: mysql exec B mug
        say:
          - B needs mug, so each would wait for the other for ever. That is a **deadlock**. MySQL rolls B back, and A can go on.
          - B 又需要 mug，双方会永远互相等下去，这就是**死锁**。MySQL 回滚了 B，A 才得以继续。
        claims: B.move = deadlock; A.move = ok
  postgres:
    label: [use PostgreSQL, 换成 PostgreSQL]
    shown: 1ms
    axis: [15ms 65, 1s 75, 1012ms 98, 1100ms 100]
  rematch:
    label: [sort the rows, 给行排序]
    shown: 1ms
    axis: [3ms 5, 5ms 22, 11ms 48, 13ms 68, 22ms 98, 1100ms 100]
    stops:
      - at: mysql note waits
        say:
          - Both begin with cup, which sorts first. B waits for it, and holds nothing that A needs.
          - 双方都从排在前面的 cup 开始。B 在等它，手里没有 A 需要的东西。
        claims: waiting at {now} = 1; A.move.at < {B.move.at}
      - at: mysql exec B COMMIT
        say:
          - B got both rows after A's commit. It had to wait, but nothing failed.
          - A 提交之后，B 拿到了两行。它等了一会儿，但谁也没有失败。
        claims: A.move = ok; B.move = ok

patches:
  - label: ["use PostgreSQL in place of MySQL", 把 MySQL 换成 PostgreSQL]
    rounds: [postgres]
    code:
      - setting: store
    verdict:
      - The same order gives the same deadlock. PostgreSQL only takes longer to notice it.
      - 顺序不变，死锁也不变。PostgreSQL 只是发现得更晚。
  - label: ["lock both rows first, sorted by name", 先按名字的顺序锁住两行]
    rounds: [rematch]
    code:
      - {from: impl/rowlock/antipattern/stock.go, to: impl/rowlock/stock.go, in: [lock]}
    verdict:
      - Every transfer first locks both rows with `FOR UPDATE`, in the order of their names. One may still have to wait, but never both.
      - 每次调拨都先按名字的顺序，用 `FOR UPDATE` 锁住两行，一方可能还得等，但不会双方都在等。
