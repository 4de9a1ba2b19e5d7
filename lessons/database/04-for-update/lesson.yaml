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

keywords:
  - SELECT FOR UPDATE, pessimistic lock, idle in transaction, idle_in_transaction_session_timeout, TCP keepalive, 悲观锁, 排他锁, 行锁释放
  - connection lost, lock held by a dead client, hangs

released:
  title: [A row locked by a transaction, 被事务锁住的行]
