level: advanced
headline: holders
route: [both-grant, min-replicas-late, min-replicas-early]
pair: [min-replicas-late, min-replicas-early]

variants:
  both-grant:
    label: [split network, 网络分区]
  min-replicas-early:
    label: ["replica needed, early", 要求副本，来得早]
  min-replicas-late:
    label: ["replica needed, late", 要求副本，来得晚]
  dead-replica:
    label: [the replica crashes, 副本崩溃]

keywords:
  - split brain, network partition, min-replicas-to-write, min-slaves-to-write, 脑裂, 网络分区
