route: [variant numeric-signed, code order, variant transaction-signed]

sheets:
  order:
    title: ["A queue sorted by number", "只按序号排队"]
    blocks:
      - caption: ["The function that decides who is first", "按序号排序，决定谁排第一"]
        run: numeric-signed
        of: impl/zklock/antipattern/numericorder.go
        text: |
          func sortByNumber(q []engine.Entry, own string) {
            slices.SortFunc(q, func(a, b engine.Entry) int {
              switch {
              case a.Seq != b.Seq:
                return cmp.Compare(a.Seq, b.Seq)
              case a.Name == own:
                return -1
              case b.Name == own:
                return 1
              }
              return cmp.Compare(a.Name, b.Name)
            })
          }
    say:
      - "`Seq` is the number at the end of a node's name. Once it turns negative, the newest node sorts first. The fix orders by czxid, the id of the write that created the node."
      - "`Seq` 是节点名末尾的序号。它一变成负数，最新的节点反而排到最前。改法是按 czxid 排序，也就是创建节点的事务 ID。"
