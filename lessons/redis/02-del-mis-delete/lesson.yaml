headline: holders
ending: lock:B
main-variants: [del, compare-and-delete]

variants:
  del:
    label: [plain DEL, 直接 DEL]
    skipped-marks: [a-granted, b-refused, a-expires, a-told, b-releases]
    skipped-questions: [a-releases, a-told]
  compare-and-delete:
    label: ["compare, then delete", 先校验再删除]
    skipped-marks: [a-granted, b-refused, a-expires, a-told, c-tries, b-releases]
    skipped-questions: [a-releases, a-told]

keywords:
  - release another client's lock, unique value, uuid, owner check, LockNotOwnedError, 误删, 释放别人的锁, 唯一标识
  - why a random value, Cannot release a lock that is no longer owned, delete by mistake, 为何要唯一值

released:
  title: [DEL deletes another's lock, DEL 删掉了别人的锁]
