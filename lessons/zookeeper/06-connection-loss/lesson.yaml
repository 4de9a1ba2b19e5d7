headline: holders
ending: grant:B
main-variants: [create-again, find-it]
rows: [entry]

variants:
  create-again:
    label: [create again, 直接重试]
  find-it:
    label: [look for it first, 先查再重试]

keywords:
  - ConnectionLossException, withProtection, protected mode, GUID, orphan znode, retry create, 连接丢失, 孤儿节点
  - CONNECTIONLOSS during create, duplicate node, deadlock after reconnect, 重复节点
  - go-zookeeper, ErrConnectionClosed, zk connection closed, node created but the client is unaware, response lost in a network partition
  - nodes sorted by name, sort by sequence number, prefix of the node, 排序, 节点名, 前缀
