headline: wait:B
main-variants: [process-dies, host-lost-for-ever, host-lost]

variants:
  host-lost-for-ever:
    label: [host lost, 主机失联]
  host-lost:
    label: ["host lost, timeout", 主机失联，有超时]
  process-dies:
    label: [process dies, 进程崩溃]

postponed:
  a-gone: rolled-back

teaches:
  - {en: 'row lock|FOR UPDATE', zh: '行锁|FOR UPDATE'}
  - {en: 'NOWAIT', zh: 'NOWAIT'}

keywords:
  - SELECT FOR UPDATE, pessimistic lock, idle in transaction, idle_in_transaction_session_timeout, TCP keepalive, 悲观锁, 排他锁, 行锁释放
  - connection lost, lock held by a dead client, hangs
  - FOR UPDATE 行锁：持有者挂了何时释放
  - 被事务锁住的行

also-asked:
  - What happens to a FOR UPDATE lock when the connection drops?
  - Why is a row still locked after the client's machine died?
  - Must I write on the same connection that locked the row?
  - 连接断开后，FOR UPDATE 的锁还在吗？
  - 客户端机器宕机了，行锁为什么还不释放？
  - 加行锁和写数据必须用同一个连接吗？
