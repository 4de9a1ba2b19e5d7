route: [variant create-again, code create, variant find-it]

sheets:
  create:
    title: ["After a create without a reply", "创建节点没收到响应怎么办"]
    blocks:
      - caption: ["The loop that B ran; the name stays empty until a reply arrives", "循环重试创建节点；收到响应之前，节点名一直为空"]
        run: create-again
        of: impl/zklock/antipattern/unprotectedcreate.go
        text: |
          for t.Name() == "" {
            // the mistake: an unanswered create may have made a node
            if err := t.TryCreate(ctx); err != nil {
              return err
            }
          }
      - caption: ["The fix, at the end of that loop: look for our node", "改法：在循环末尾先找自己的节点"]
        run: find-it
        of: impl/zklock/internal/engine/create.go
        text: |
          if err := t.findNode(ctx); err != nil {
            return err
          }
    say:
      - "The node's name contains an id for this attempt. `findNode` lists the queue and looks for that id. Only if it is missing does the loop create a node again."
      - "节点名里带有本次加锁的唯一标识。`findNode` 先按标识到队列里找，找不到才重新创建。"
