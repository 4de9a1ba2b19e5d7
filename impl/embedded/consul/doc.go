// Package consul is for tests and examples: it runs a small Consul server inside the process. It
// has what locks need: sessions, the key/value store, transactions and blocking queries.
//
// [Store] is the server's state machine. It runs on a clock.Clock without goroutines, so
// a simulator can drive it. [Server] serves its HTTP API on a loopback port, and
// [Transport] without a network. The unmodified client github.com/hashicorp/consul/api
// works with both, including its Lock and Semaphore.
//
// # Where it follows the real server
//
//   - A session's TTL is a lower bound. The session ends at twice its TTL after its
//     creation or last renewal (see [Options.TTLMultiplier]); the documentation allows
//     any time from one TTL on.
//   - When a session expires or is destroyed, a lock-delay starts for every key that it
//     held. The delay is checked before a transaction is applied, so its refusal changes
//     nothing.
//   - A session can acquire a key that it already holds. LockIndex counts a key's
//     acquisitions, and restarts after a deletion or a plain write. ModifyIndex is the
//     index of the replicated log, and keeps growing.
//   - A write that changes nothing keeps the key's ModifyIndex, but uses up an index of
//     the log. So does a refused write.
//   - A blocking query returns when the index of its result exceeds the given one, and at
//     the latest after wait plus up to a sixteenth of wait. Wait is 5 minutes by default
//     and 10 minutes at most.
//   - The index of a key is its ModifyIndex. A missing key has the index of the last
//     write to any key, and a list that of its newest key or deletion.
//   - A free key has no Session field in JSON. A transaction has at most 128 operations.
//     A key in a URL may contain any printable character, as in Consul 1.14. Consul 1.22
//     also refuses a space at either end.
//   - Failed operations on keys and sessions report the texts of Consul 1.14, because
//     clients match on them. Malformed parameters and bodies do not.
//   - [Store.Restore] loads an older snapshot, as into a rebuilt cluster. Indexes go
//     backwards, and blocked queries return at once with the old state. A client that
//     queries again with its old index sees the lower index only when its wait ends.
//
// # What is not supported
//
//   - One server: no Raft, no leader election, no stale reads. The parameters stale and
//     consistent are accepted and make no difference.
//   - ACLs: every token is accepted and ignored.
//   - Namespaces, partitions, peers and other datacenters: refused.
//   - The catalog, health checks and services: a session may name the node of this server
//     and its check serfHealth, which never fails.
//   - Transactions on anything but keys.
//   - Filters, cached and hash-based queries, streaming, events, snapshots over HTTP,
//     prepared queries, the agent's other endpoints, the UI, DNS and RPC.
//   - Persistence: everything is in memory.
package consul
