route: [variant redis, variant zookeeper, variant row, code locks, attack]

scenario: |
  store postgres redis zookeeper
  lock lock:order:1
  param kind={dial} ttl=15s poll=1m bound=45s
  until 55s
  variant move
  client A: acquire; work 10s; release
  client B: at 6s acquire; work 3s; release
  fault vanish A at 7s
dial:
  label: ["the lock:", 锁：]
  places:
    - {value: redis, label: [Redis, Redis]}
    - {value: zookeeper, label: [ZooKeeper, ZooKeeper]}
    - {value: rowlock, label: [row lock, 行锁]}
axis: [30s 80, 55s 100]
rule: eventual-release
goal: [A's whole machine loses power. Pick the lock that leaves B stuck., A 所在的机器断电了。选一把会让 B 一直卡住的锁。]
question: ["Which lock stays taken when its holder's machine vanishes?", 持有者的机器消失后，哪把锁会一直被占着？]

sheets:
  locks:
    title: [What ends each lock, 每把锁靠什么结束]
    blocks:
      - caption: ["Redis: the end of the key's TTL", Redis：键的 TTL 到期]
        run: redis
        of: A
        text: "SET lock:order:1 A#1 NX PX 15000"
      - caption: ["ZooKeeper: the end of the session", ZooKeeper：会话结束]
        run: zookeeper
        of: A
        text: "CREATE lock:order:1/lock- ephemeral sequential"
      - caption: ["A row lock: the end of the transaction", 行锁：事务结束]
        run: row
        of: A
        text: |
          BEGIN …
          SELECT … FROM rows WHERE name = 'lock:order:1' FOR UPDATE
    say:
      - So far only A's process died, and its operating system closed the connection. Next the whole machine vanishes, and nobody closes anything.
      - 刚才死掉的只是 A 的进程，操作系统替它关闭了连接。接下来整台机器都会消失，没有人去关连接。

results:
  - if: breaks
    say:
      - Nobody closes A's connection, and the database's session has no time limit, so its gauge never drains. Set a timeout for idle transactions.
      - 没有人关闭 A 的连接，数据库的会话又没有时限，所以量表永远不会见底。要给空闲事务设上超时。
    claims: B.acquire = waiting; owner at end = A
  - say:
      - "{dial} goes by time, and not by the connection. B has the lock {B.acquire.at - 7s} after the power went, as after a crash."
      - "{dial} 只看时间，不看连接。和进程崩溃时一样，断电 {B.acquire.at - 7s} 后 B 就拿到了锁。"
    claims: B.acquire = ok; B.acquire.at < 23s

rounds:
  move:
    label: [the machine vanishes, 机器消失]
    shown: rowlock
