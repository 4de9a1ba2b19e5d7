level: advanced
headline: holders
route: [unseen, looks]

variants:
  unseen:
    label: [check the others, 只看别人]
  looks:
    label: [check own key too, 也看自己的键]

keywords:
  - ErrSessionExpired, lease expired while waiting or blocked, Lock succeeds, LockResponse, requested lease not found, Jepsen, 排队时租约过期
