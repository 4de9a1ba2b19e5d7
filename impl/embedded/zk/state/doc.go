// Package state is the state of a ZooKeeper server without the server: the tree
// of nodes, the sessions and the watches, changed by one request after another.
//
// It follows Apache ZooKeeper 3.8, whose own behaviour is the reference: the
// tests of package zk send the same requests to both.
//
// What belongs here: everything that decides an answer. What does not: bytes,
// connections and goroutines. Only the expiry of sessions and the removal of
// empty containers happen without a request. Both use the injected clock.Clock,
// so a simulator can run a [Machine] in virtual time.
package state
