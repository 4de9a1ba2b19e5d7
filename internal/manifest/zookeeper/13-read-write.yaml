level: advanced
headline: wait:B
route: [any-writer, earlier-writers]

variants:
  any-writer:
    label: [wait for any writer, 等所有写者]
  earlier-writers:
    label: [only earlier writers, 只等前面的写者]
  late-reader:
    label: [a late reader, 后来的读者]

keywords:
  - InterProcessReadWriteLock, ReadLock, WriteLock, shared lock, 读写锁
