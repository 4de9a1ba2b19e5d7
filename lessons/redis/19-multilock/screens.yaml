route: [variant refused-kept, code acquire, variant refused]

sheets:
  acquire:
    title: ["An attempt that fails halfway", "加锁到一半失败"]
    blocks:
      - caption: ["The loop that takes the locks, one by one", "循环逐个加锁，失败就直接返回"]
        run: refused-kept
        of: impl/lock/antipattern/forgetfulmulti.go
        text: |
          for i, member := range m.members {
            name := key
            if member.Name != nil {
              name = member.Name(key)
            }
            lease, err := acquire(member.Locker, name)
            if err != nil {
              return nil, fmt.Errorf("multi lock: acquire %q: member %d: %w",
                key, i+1, err) // the mistake
            }
            got = append(got, lock.Member{Locker: granted{lease}})
          }
    say:
      - "`got` has the locks taken so far. The early `return` forgets them, while their watchdogs run on. The fix releases them before it returns."
      - "`got` 里是已经拿到的锁。提前 `return` 时没有释放，看门狗就会一直续期。改法是先释放这些锁，再返回。"
