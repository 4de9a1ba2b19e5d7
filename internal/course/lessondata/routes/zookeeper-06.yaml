route: [variant create-again, code create, variant find-it]

sheets:
  create:
    title: ["After a create without a reply", "创建请求没有回复之后"]
    blocks:
      - caption: ["The loop that A ran; the name stays empty until a reply arrives", "A 运行的循环；收到回复之前，节点名一直为空"]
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
      - "节点名里带着这次加锁的 id。`findNode` 列出队列，查找这个 id；找不到，循环才会再创建一次。"
