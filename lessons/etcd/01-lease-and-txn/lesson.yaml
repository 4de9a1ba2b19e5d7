headline: holders
ending: grant:B
main-variants: [textbook, textbook-crash]
rows: [entry]

variants:
  release:
    label: ["production: A releases", 生产版：A 释放]
  crash:
    label: ["production: A crashes", 生产版：A 崩溃]
  textbook:
    label: [A releases, A 释放]
  textbook-crash:
    label: [A crashes, A 崩溃]

keywords:
  - concurrency.Mutex, NewSession, lease, Txn, KeepAlive, how it works, implement, jetcd, 实现原理, 租约
  - leader change restarts the lease, lease renewed or revoked in an etcd election, etcd 选主, 切主, 租约重新计时
