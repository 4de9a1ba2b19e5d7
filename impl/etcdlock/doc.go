// Package etcdlock is a fair lock on etcd: a queue of keys, ordered by create
// revision, each bound to a lease.
//
// Every acquisition puts its own key under the lock's name, in one transaction that also
// reads its predecessor. The oldest key holds the lock. Every other watches its
// predecessor, so a release wakes one waiter. The key's create revision is the fencing token.
//
// A [Locker] keeps one etcd lease (its session) for all its grants and renews it in the
// background, so an uncontended lock and unlock cost one request each. A grant ends when
// it is released, when etcd reports that its key or session is gone, or when the
// session's local deadline passes without a renewal.
//
// The queue is compatible with etcd's concurrency.Mutex and "etcdctl lock": on the same
// name they exclude each other. Unlike those, it never watches from a past revision (see
// [Store.Watch]), two goroutines of one Locker exclude each other, and a waiter whose
// lease has ended is never granted the lock.
//
// # Read in this order
//
//  1. queue.go: put the key, read the predecessor, watch it
//  2. lease.go: release and renew one grant
//  3. acquire.go, ticket.go: retries, and leaving the queue after a failure
//  4. session.go, renewal.go: the shared lease and its watchdog
//  5. store.go, client.go: the requests to etcd
package etcdlock
